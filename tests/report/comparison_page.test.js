// Tests the HTML report of a comparison in a browser.

import assert from "node:assert/strict";
import { execFileSync, execSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { after, before } from "node:test";

import { medianCurve } from "../../tools/report/comparison_charts.js";
import { roundTicks } from "../../tools/report/plot.js";

import { Browser } from "./browser.js";

let browser;

before(async () => {
  browser = await Browser.start();
});
after(() => browser?.stop());

function open(t, scenario, ...options) {
  const folder = mkdtempSync(join(tmpdir(), "seedbed-pages-"));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const path = join(folder, "comparison.html");
  execFileSync(process.env.SEEDBED, ["bench", `scenarios/compare/${scenario}.yaml`, ...options, "--report", path]);
  return browser.open(path);
}

const headings = (page) => page.evaluate("[...document.querySelectorAll('h2')].map((h) => h.textContent)");

test("ticks enclose the values, whatever they are", () => {
  assert.deepEqual(roundTicks([0.11, 0.39, null]), [0.1, 0.2, 0.3, 0.4]);
  assert.deepEqual(roundTicks([0, 0]), [0, 1]);
  assert.deepEqual(roundTicks([0, 3, 250], true), [1, 10, 100, 1000]);
});

test("never is above every value", () => {
  assert.deepEqual(medianCurve([null, 5, 20].map((y) => [[1, y]])), [[1, 20]]);
});

test("a point leads to the command of its very run", async (t) => {
  const page = await open(t, "consensus", "--seeds", "1..3", "--vary", "fault=leader-crash");
  assert.deepEqual(await headings(page), ["Medians", "Around the fault", "Distributions", "Cost vs. cluster size"]);
  await page.evaluate(
    "const s = document.querySelector('select'); s.value = 'nodes=5'; s.dispatchEvent(new Event('change'))",
  );
  await page.evaluate("document.querySelectorAll('.plots .plot')[2].focus()");
  await page.press("ArrowRight");
  await page.press("ArrowRight");
  const picked = (part) => page.evaluate(`document.querySelector('.picked ${part}').textContent`);
  assert.equal(await picked("b"), "vr, nodes=5, seed 2");
  const run = JSON.parse(execSync(`${await picked("code")} --json`));
  const { rows } = await page.evaluate("JSON.parse(document.querySelector('#data').textContent)");
  assert.equal(run.throughput_per_s, rows.find(({ label }) => label === "vr, nodes=5").runs[1].values.throughput);

  await page.clickOn(".plots .plot .dot");
  assert.match(await picked("b"), /^raft, nodes=5, seed \d$/);
  await page.resize(400, 800);
  assert.equal(await page.evaluate("document.documentElement.scrollWidth"), 400);
  assert.deepEqual(page.console, []);
  assert.equal(page.requests.length, 1);
});

test("an SLO puts the ranking first, and a worst seed leads to its command", async (t) => {
  const page = await open(t, "brownout", "--seeds", "1..10", "--vary", "policy=budget,short-queue");
  assert.equal((await headings(page))[0], "Ranking by SLO");
  const rows = await page.evaluate("[...document.querySelectorAll('.ranking tbody tr')].map((row) => row.innerText)");
  assert.match(rows[0], /short-queue\s+10 of 10[^✗]*$/);
  assert.match(rows[1], /budget\s+0 of 10.*✗/s);
  assert.equal(await page.evaluate("document.querySelector('.advice h3').textContent"), "Recommended: short-queue");
  await page.clickOn(".ranking .missed .worst");
  assert.match(
    await page.evaluate("document.querySelector('.picked code').textContent"),
    /retry_budget=10%.*--seed \d+$/,
  );
});

test("the answer and its chart need no scrolling", async (t) => {
  for (const scenario of ["partial-connectivity", "saturation", "crdt"]) {
    const page = await open(t, scenario, "--seeds", "1..2");
    await page.resize(1400, 900);
    assert.match(await page.evaluate("document.querySelector('h1').textContent"), /\?$/);
    const box = (selector) => page.evaluate(`document.querySelector('${selector}').getBoundingClientRect().toJSON()`);
    assert.ok((await box(".answer .plot")).height > 200);
    assert.ok((await box(".answer")).bottom <= 900);
    assert.ok((await box(".answer table")).right <= 1400);
    assert.deepEqual(page.console, []);
  }
});

test("a ramp is drawn against its load, and names stay text", async (t) => {
  const name = "</script><img src=x>";
  const page = await open(
    t,
    "capacity",
    "--seeds",
    "1",
    "--set",
    `compare={ vary: { who: { "${name}": {}, b: {} } } }`,
  );
  assert.ok((await headings(page)).includes("Latency vs. load"));
  assert.ok((await page.evaluate("document.querySelector('nav').textContent")).includes(name));
  assert.deepEqual(page.console, []);
  assert.equal(page.requests.length, 1);
});

test("a curve comes first, and can be saved as a picture of its own", async (t) => {
  const page = await open(t, "gossip", "--seeds", "1..2", "--vary", "variant=push,pull");
  assert.match(await page.evaluate("document.querySelector('.answer figcaption').textContent"), /against with.fanout$/);
  const picture = await page.download(".answer .save a");
  assert.match(picture, /^<svg xmlns=.*against with.fanout.*<polyline [^>]*stroke: rgb.*pull<\/text>/s);
  assert.match(
    await page.download(".answer .save a + a"),
    /^series,mark,run,x,y,x_as_shown,y_as_shown\r\n.*pull,median,,\d/s,
  );
  const cell = await page.evaluate("document.querySelector('.worst').parentElement.textContent");
  assert.match(cell, /\S \S/, "copied as text, a median and its worst seed stay apart");
  assert.deepEqual(page.console, []);
});
