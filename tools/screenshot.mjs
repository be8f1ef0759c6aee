#!/usr/bin/env node
// Regenerates the pictures of HTML reports in the README and the manual. It needs Chromium and a release
// build, or the program that $SEEDBED names.
//
//   tools/screenshot.mjs                    # the three pictures of the README
//   tools/screenshot.mjs etcd-small.yaml    # that of servers.md, from the file that its `shrink` writes

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { Browser } from "../tests/report/browser.js";

const scenario = process.argv[2];
const pictures = scenario
  ? [{ name: "report/screenshot", width: 1000, height: 396, words: ["run", resolve(scenario)] }]
  : [
      {
        name: "guides/failure",
        width: 1000,
        height: 563,
        words: "run scenarios/tutorial/faults.yaml --mutant votes-twice --seed 4".split(" "),
      },
      {
        name: "guides/cluster",
        width: 1180,
        height: 600,
        hash: "#time=9.5",
        top: ".cluster",
        words: ["run", "scenarios/chord/partition.yaml"],
      },
      {
        name: "guides/comparison",
        width: 1280,
        height: 478,
        words: "bench scenarios/side-by-side.yaml --vary protocol=raft,paxos,vr --seeds 1..10".split(" "),
      },
    ];

const root = fileURLToPath(new URL("..", import.meta.url));
const folder = mkdtempSync(join(tmpdir(), "seedbed-screenshot-"));
const program = process.env.SEEDBED ?? join(root, "build/release/tools/seedbed");

const browser = await Browser.start();
try {
  for (const { name, width, height, hash, top, words } of pictures) {
    const report = join(folder, `${basename(name)}.html`);
    const { status } = spawnSync(program, [...words, "--report", report], {
      argv0: "seedbed",
      cwd: root,
      stdio: "inherit",
    });
    if (status !== 0 && status !== 1) throw new Error(`seedbed ${words[0]} has exited with ${status}`);
    const page = await browser.open(report, { width, height, hash });
    if (top) await page.evaluate(`scrollTo(0, document.querySelector("${top}").offsetTop - 12)`);
    await page.screenshot(join(root, `tools/${name}.png`));
  }
} finally {
  await browser.stop();
  rmSync(folder, { recursive: true });
}
