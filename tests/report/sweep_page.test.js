// Tests the HTML report of a sweep in a browser.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { after, before } from "node:test";

import { Browser } from "./browser.js";

const folder = mkdtempSync(join(tmpdir(), "seedbed-pages-"));
let browser;

before(async () => {
  browser = await Browser.start();
});
after(async () => {
  await browser?.stop();
  rmSync(folder, { recursive: true, force: true });
});

test("each way of failing has its commands and the run of its cheapest seed", async () => {
  const path = join(folder, "sweep.html");
  const scenarios = ["scenarios/raft/chaos.yaml", "scenarios/saga/mutants/dual-write.yaml"];
  const { status, stderr } = spawnSync(process.env.SEEDBED, [
    "sweep",
    ...scenarios,
    "--seeds",
    "1..30",
    "--report",
    path,
  ]);
  assert.equal(status, 0, String(stderr));

  const page = await browser.open(path);
  const text = await page.evaluate("document.querySelector('main').innerText");
  assert.match(text, /^Passed 2 scenarios, 60 runs\n+30 of 60 runs failed as expected, with \d+ fingerprints?\./);
  assert.match(text, /seedbed run scenarios\/saga\/mutants\/dual-write\.yaml --seed \d+/);
  assert.match(text, /seedbed shrink scenarios\/saga\/mutants\/dual-write\.yaml --seed \d+/);
  assert.match(await page.evaluate("document.querySelector('aside').innerText"), /^\S+ on n\d/);

  await page.resize(400, 800);
  const edges = await page.evaluate(
    "[...document.querySelectorAll('.share span')].map((s) => s.getBoundingClientRect().right)",
  );
  assert.ok(edges.length > 1 && edges.every((right) => right <= 400), `a narrow screen shows whole bars: ${edges}`);
  await page.resize(1400, 900);

  await page.clickOn(".drawing canvas");
  const before = await page.evaluate("document.querySelector('.field input[size]').value");
  await page.press("0");
  assert.notEqual(
    await page.evaluate("document.querySelector('.field input[size]').value"),
    before,
    "keys work in its diagram",
  );
  assert.deepEqual(page.console, []);
  assert.equal(page.requests.length, 1);
});
