// Writes reports and opens them, for the tests of one file.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before } from "node:test";

import { Browser } from "./browser.js";

const folder = mkdtempSync(join(tmpdir(), "seedbed-pages-"));
const paths = new Map();
let browser;

before(async () => {
  browser = await Browser.start();
});
after(async () => {
  await browser?.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** Returns what a command prints. It may find a failure. */
export function seedbed(...words) {
  const { status, stdout, stderr } = spawnSync(process.env.SEEDBED, words, { maxBuffer: 1 << 28 });
  assert.ok(status === 0 || status === 1 || status === 3, String(stderr));
  return String(stdout);
}

export function written(name, text) {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

/** Returns the path of a command's report. The words are separated by blanks. */
export function reportOf(command) {
  if (!paths.has(command)) {
    paths.set(command, join(folder, `${paths.size}.html`));
    seedbed(...command.split(" "), "--report", paths.get(command));
  }
  return paths.get(command);
}

/** Opens a file until the test ends, which fails if the page has logged an error. */
export async function openFile(t, path, options) {
  const page = await browser.open(path, options);
  page.texts = (selector) =>
    page.evaluate(`[...document.querySelectorAll(${JSON.stringify(selector)})].map((e) => e.textContent)`);
  page.text = async (selector) => (await page.texts(selector)).join("\n");
  page.enter = (selector, value, type = "change") =>
    page.evaluate(
      `((e) => { e.value = ${JSON.stringify(value)}; e.dispatchEvent(new Event("${type}")); })(${selector})`,
    );
  t.after(async () => {
    assert.deepEqual(page.console, []);
    await page.send("Page.close");
  });
  return page;
}

export const openReport = (t, command, options) => openFile(t, reportOf(command), options);
