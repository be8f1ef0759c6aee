#!/usr/bin/env node
// Regenerates tools/report/screenshot.png, the picture of an HTML report in the README. It needs Chromium
// and a release build, or the program that $SEEDBED names.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Browser } from "../tests/report/browser.js";

const root = fileURLToPath(new URL("..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "seedbed-screenshot-"));
const program = process.env.SEEDBED ?? join(root, "build/release/tools/seedbed");
const report = join(folder, "figure-8.html");
const words = ["run", "scenarios/regressions/raft-figure-8.yaml", "--quiet", "--report", report];

const browser = await Browser.start();
try {
  execFileSync(program, words, { argv0: "seedbed", cwd: root, stdio: "inherit" });
  const page = await browser.open(report, { width: 1400, height: 900 });
  await page.screenshot(join(root, "tools/report/screenshot.png"));
} finally {
  await browser.stop();
  rmSync(folder, { recursive: true });
}
