// Tests the HTML report of a run in a browser, with mouse and keyboard.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test, { after, before } from "node:test";

import { Browser } from "./browser.js";

const folder = mkdtempSync(join(tmpdir(), "seedbed-pages-"));
const reports = new Map();
let browser;

before(async () => {
  browser = await Browser.start();
});
after(async () => {
  await browser?.stop();
  rmSync(folder, { recursive: true, force: true });
});

/** The page of a run, which may fail. Tests with the same options share it. */
function report(...options) {
  assert.ok(process.env.SEEDBED, "SEEDBED names the program");
  const key = options.join(" ");
  if (reports.has(key)) return reports.get(key);
  const path = join(folder, `run-${reports.size}.html`);
  try {
    execFileSync(process.env.SEEDBED, ["run", "--quiet", "--report", path, ...options]);
  } catch (error) {
    assert.equal(error.status, 1, String(error.stderr));
  }
  reports.set(key, path);
  return path;
}

const selected = (page) => page.evaluate("document.querySelector('aside').innerText");
const shown = async (page) =>
  await page.evaluate("[...document.querySelectorAll('.field input')].slice(1).map((field) => Number(field.value))");
const time = (text) => Number(/([0-9.]+) s, event/.exec(text)[1]);

/** The scenario, what the violation says, and what its causes lead back to. */
const failures = [
  ["raft/mutants/commits-old-terms", /n2 is the leader in term \d+, but its log lacks entry \d+/, /RequestVote /],
  ["saga/mutants/dual-write", /completed, but step 'charge' is not in effect/, /Event/],
  ["chord/flawed-ring", /there are 2 rings/, /StabilizeTimer|GetState/],
];

for (const [scenario, message, cause] of failures) {
  test(`${scenario}: from the violation back to its causes`, async () => {
    const page = await browser.open(report(`scenarios/${scenario}.yaml`), { width: 1400, height: 900 });
    const place = await page.evaluate(`(() => {
      const element = document.querySelector(".violation .message");
      const box = element.getBoundingClientRect();
      return { text: element.textContent, bottom: box.bottom };
    })()`);
    assert.match(place.text, message);
    assert.ok(place.bottom < 900, "it is visible without scrolling");

    await page.press("0");
    await page.clickOn(".violation button");
    const violation = await selected(page);
    const [from, until] = await shown(page);
    const share = (time(violation) - from) / (until - from);
    assert.ok(share > 0.3 && share < 0.7, `the click centres the diagram on it, not at ${share}`);

    const walked = [violation];
    for (let i = 0; i < 8; ++i) {
      await page.press("ArrowLeft");
      const now = await selected(page);
      if (now === walked.at(-1)) break;
      assert.ok(time(now) <= time(walked.at(-1)), "causes come first");
      walked.push(now);
    }
    assert.ok(walked.length > 3, `there is a way back: ${walked}`);
    assert.ok(
      walked.slice(1).some((text) => cause.test(text)),
      walked.join("\n---\n"),
    );
    await page.press("ArrowRight");
    assert.equal(await selected(page), walked.at(-2), "and forth");

    assert.doesNotMatch(await page.evaluate("document.body.innerText"), /\[object|undefined|NaN/);
    assert.deepEqual(page.console, []);
    assert.equal(page.requests.length, 1, `only the page itself: ${page.requests}`);
  });
}

/** The story reaches back to the handler that has the broken rule, in whole runs and in shrunken ones. */
for (const [name, broken] of [
  ["raft/mutants/commits-old-terms", /^AppendEntriesReply on n5.*commit_index\s+675\s+676/s],
  ["saga/mutants/dual-write", /^boot on n3.*journal\s+372\s+361/s],
  ["chord/flawed-ring", /^State on n4.*successors\s+\[n6\]\s+\[n5 n6\]/s],
  ["regressions/raft-commits-old-terms", /^AppendEntriesReply on n.*commit_index/s],
  ["regressions/saga-dual-write", /^Command on n2.*journal/s],
  ["regressions/chord-flawed-ring", /^(StabilizeTimer|State) on n.*successors/s],
]) {
  test(`${name}: keys walk back to the broken rule`, async () => {
    const page = await browser.open(report(`scenarios/${name}.yaml`));
    await page.clickOn(".violation button");
    for (let i = 0; i < 25; ++i) {
      if (broken.test(await selected(page))) return;
      await page.press("k");
    }
    assert.fail(await page.evaluate("document.querySelector('.story').innerText"));
  });
}

test("the story of a failure leads through the diagram", async () => {
  const page = await browser.open(report("scenarios/chord/flawed-ring.yaml"));
  const lines = await page.evaluate("[...document.querySelectorAll('.story li')].map((line) => line.innerText)");
  assert.ok(lines.length > 3 && lines.length <= 25, `${lines.length} lines`);
  assert.match(lines.at(-1), /n4\s+StabilizeTimer/);
  await page.clickOn(".story li:last-child button");
  assert.match(await selected(page), /^StabilizeTimer on n4/);
  await page.press("k");
  assert.notEqual(time(await selected(page)), 11.229845534);
  await page.press("j");
  assert.equal(time(await selected(page)), 11.229845534);
});

test("an event shows its payload, and what it changed in its node", async () => {
  const page = await browser.open(report("scenarios/saga/mutants/dual-write.yaml"));
  const [state] = await page.evaluate(`[...document.querySelectorAll("aside table")].map((table) => table.innerText)`);
  assert.match(state, /before\s+after.*journal\s+372\s+361/s, "a crash took what was not saved");
  await page.clickOn("aside button.link");
  const payload = await selected(page);
  assert.match(payload, /^EventAck on n3.*State of n3/s);
});

test("what a check finds at the end of the run has its place, too", async () => {
  const page = await browser.open(report("scenarios/regressions/raft-applies-twice.yaml"));
  assert.match(
    await page.evaluate("document.querySelector('.violation').textContent"),
    /^linearizable was violated at .* on c\d.*key /,
  );
  assert.match(await selected(page), /on c\d/);
});

test("a run of a million events is a small page that says what it leaves out", async () => {
  const path = report("scenarios/raft/isolated-leader.yaml", "--set", "duration=320s");
  const { size } = statSync(path);
  assert.ok(size < 10e6, `${size} bytes`);
  const page = await browser.open(path);
  const known = await page.evaluate("document.querySelector('.legend').textContent");
  assert.match(known, /has messages and states for [34]\d,\d\d\d of 1,\d\d\d,\d\d\d events/);
  await page.evaluate(
    "document.querySelectorAll('.field input')[1].value = '200'; document.querySelectorAll('.field input')[2].value = '200.1';",
  );
  await page.evaluate("document.querySelectorAll('.field input')[2].dispatchEvent(new Event('change'))");
  assert.match(await page.evaluate("document.querySelector('.gap code').textContent"), /--from 200s --until 200.1s$/);
});

test("text of a scenario is text", async () => {
  const path = join(folder, "odd.yaml");
  const odd = "</script><script>window.odd = 1</script><img src=x onerror=window.odd=1> {{data}} $& &lt;";
  const plain = readFileSync("scenarios/raft/mutants/commits-old-terms.yaml", "utf8").replace(/^about:.*\n/m, "");
  writeFileSync(path, `about: ${JSON.stringify(odd)}\n${plain}`);
  const page = await browser.open(report(path));
  assert.equal(await page.evaluate("window.odd"), undefined);
  assert.ok((await page.evaluate("document.querySelector('pre').textContent")).includes(odd), "in the scenario, too");
  assert.equal(await page.evaluate("document.querySelector('.about').textContent"), odd);
  assert.deepEqual(page.console, []);
});

test("a search finds messages, and Enter goes from one to the next", async () => {
  const page = await browser.open(report("scenarios/raft/mutants/commits-old-terms.yaml"));
  await page.press("/");
  for (const key of "RequestVoteReply n2 lost") await page.press(key);
  assert.match(await page.evaluate("document.querySelector('output').textContent"), /^[1-9][\d,]* found$/);
  await page.press("Enter");
  const first = await selected(page);
  assert.match(first, /^RequestVoteReply from n\d to n\d\n.*; lost/s);
  await page.press("Enter");
  assert.notEqual(await selected(page), first);
});

test("--from and --until choose what is looked at closely", async () => {
  const page = await browser.open(report("scenarios/raft/isolated-leader.yaml", "--from", "30s", "--until", "30.5s"));
  const stretches = await page.evaluate(
    `JSON.parse(document.querySelector("#data").textContent).stretches.map((s) => [s.from_ns / 1e9, s.until_ns / 1e9])`,
  );
  assert.equal(stretches.length, 1);
  assert.ok(stretches[0][0] >= 29.9 && stretches[0][1] <= 30.5, String(stretches));
});
