// Tests that a report marks the step that went wrong, says only what is true, and can be operated.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import test from "node:test";

import { readRun } from "../../tools/report/run_data.js";
import { openReport, reportOf, seedbed, written } from "./reports.js";

const election = "run scenarios/tutorial/faults.yaml --mutant votes-twice --seed 4";
const selected = (page) => page.evaluate("document.querySelector('aside').innerText");
const runOf = (command) =>
  readRun(JSON.parse(/id="data">(.*?)<\/script>/s.exec(readFileSync(reportOf(command), "utf8"))[1]));

test("a retracted value is followed to where it returned", async (t) => {
  const page = await openReport(t, "run scenarios/gossip/mutants/forgets-deaths.yaml");
  assert.match(await page.text(".violation .message"), /value 1 was retracted, but server n1 still has it/);
  assert.match(await page.text(".story .suspect"), /n1.*Recent.*value=1 [^}]*dead=false}.*items 12 -> 13/);
  await page.clickOn(".story .suspect button");
  assert.match(await selected(page), /most likely went wrong/);
  assert.ok((await page.evaluate("document.querySelector('aside').scrollHeight")) < 1200, "a large message is short");
  assert.doesNotMatch(await page.text(".series figcaption b"), /checksum/);
});

test("a field that never changed is named, with the message that is missing", async (t) => {
  const page = await openReport(t, "run scenarios/chord/mutants/never-notifies.yaml");
  assert.match(await page.text(".cause"), /no step has changed predecessor.*no server has received .*Notify/);
  assert.match(await page.text(".story .suspect"), /State from/);
  assert.doesNotMatch(await page.text(".story"), /(FixFingers|Replicate)Timer/);
  assert.match(await selected(page), /^State on n\d.*most likely went wrong/s);
});

test("a second vote is the suspect, and a boot is no critical event", async (t) => {
  const page = await openReport(t, election);
  assert.match(await page.text(".story .suspect"), /RequestVote from n\d.*voted_for n\d -> n\d/);
  assert.doesNotMatch(await page.evaluate("document.body.innerText"), /Critical event.*boot/);
});

test("a faulty commit is marked, and a message that waits for the disk is an effect", async (t) => {
  const commit = await openReport(t, "run scenarios/two_phase_commit/mutants/commits-on-timeout.yaml");
  assert.match(await commit.text(".story .suspect"), /ParticipantTimeout.*prepared -> committed/);
  const lazy = await openReport(t, "run scenarios/two_phase_commit/mutants/commits-lazily.yaml");
  const [transaction] = /n\d@[\d.]+m?s/.exec(await lazy.text(".violation .message"));
  assert.match(await lazy.text(".story .suspect"), new RegExp(`Decision.*txn=${transaction}`));
  const saga = await openReport(t, "run scenarios/saga/mutants/retries-without-key.yaml");
  assert.match(await selected(saga), /Effects.*Answer to n\d/s);
});

test("a lane has the term that its server has", () => {
  const { timeline, periods, servers } = runOf("run scenarios/raft/under-faults.yaml");
  const terms = new Set();
  timeline.event.forEach((_, h) => {
    const term = /current_term=(\d+)/.exec(timeline.statesOf(h).after ?? "")?.[1];
    if (timeline.node[h] >= servers || timeline.at[timeline.next[h]] === timeline.at[h]) return;
    assert.equal(periods[timeline.node[h]].findLast(({ from }) => from <= timeline.at[h]).term, Number(term));
    terms.add(term);
  });
  assert.ok(terms.size > 2);
});

test("tables define their metrics, and count what they leave out", async (t) => {
  const page = await openReport(t, "run scenarios/chord/partition.yaml");
  const tables = await page.text(".tables");
  assert.match(tables, /partitionn1 n2 n3 n4 n5 n6 n7 n8 n9 n10 /);
  assert.match(tables, /had not ended when the run did with their wait so far/);
  assert.match(tables, /still pass the check “recovery”/);
  const { outcomes } = JSON.parse(seedbed("run", "scenarios/chord/partition.yaml", "--json"));
  assert.match(tables, new RegExp(`the first 25 of ${outcomes.unavailable + outcomes.unknown}\\.`));
  const charts = await page.text(".series option");
  assert.match(charts, /messages blocked/);
  assert.doesNotMatch(charts, /messages lost/);
});

test("j passes a lost message, and the right arrow forgets an earlier selection", async (t) => {
  const command = "run scenarios/raft/mutants/commits-unverified.yaml";
  const { story } = runOf(command).why;
  assert.ok(story.some((line, i) => line.message?.lost && line.event === story[i - 1]?.event));
  const page = await openReport(t, command);
  await page.clickOn(".story li:last-child button");
  const last = await selected(page);
  await page.clickOn(".story button");
  for (const _ of story) await page.press("j");
  assert.equal(await selected(page), last);
  await page.press("ArrowLeft");
  await page.press(",");
  await page.press(",");
  await page.press("ArrowRight");
  assert.notEqual(await selected(page), last);
});

test("a link keeps the focus, and an invalid time gets a message", async (t) => {
  const page = await openReport(t, election);
  const before = await selected(page);
  await page.evaluate("document.querySelector('aside button').focus()");
  await page.send("Input.dispatchKeyEvent", { type: "keyDown", key: "Enter", text: "\r" });
  assert.notEqual(await selected(page), before);
  assert.ok(await page.evaluate("document.activeElement.matches('aside button')"));
  await page.enter("document.querySelectorAll('.field input')[1]", "soon");
  assert.match(await page.text(".complaint"), /Enter a time/);
  await page.enter("document.querySelectorAll('.field input')[1]", "99");
  assert.match(await page.text(".complaint"), /must be earlier/);
});

test("the keys of a sweep's page work at once", async (t) => {
  const page = await openReport(t, "sweep scenarios/tutorial/faults.yaml --mutant votes-twice --seeds 4..4");
  const before = await selected(page);
  await page.press(",");
  assert.notEqual(await selected(page), before);
});

test("on a phone, the menus fit and the selection follows the diagram", async (t) => {
  const page = await openReport(t, election, { width: 390 });
  for (const menu of [".choice", ".choice + .choice"]) {
    await page.clickOn(`${menu} summary`);
    const { left, right } = await page.evaluate(
      `document.querySelector("${menu} > div").getBoundingClientRect().toJSON()`,
    );
    assert.ok(left >= 0 && right <= 390 && right > left, `${left}..${right}`);
    await page.press("Escape");
  }
  const top = (selector) => page.evaluate(`document.querySelector("${selector}").getBoundingClientRect().top`);
  assert.ok((await top("aside")) < (await top(".legend")));
});

test("overlapping faults are asynchronous events of the Trace Event Format", () => {
  const chaos = "[{at: 1s, crash: n1, for: 1s}, {at: 1.5s, isolate: n1, for: 1s}]";
  const file = written("overlap.yaml", `protocol: raft\nduration: 3s\nsettle: 0s\nchaos: ${chaos}\n`);
  const faults = JSON.parse(seedbed("trace", file, "--export", "perfetto")).traceEvents.filter(
    ({ cat }) => cat === "fault",
  );
  assert.deepEqual(
    faults.map(({ ph, id2, ts }) => `${ph} ${id2.local} ${ts / 1e6}`),
    ["b 0x1 1", "e 0x1 2", "b 0x2 1.5", "e 0x2 2.5"],
  );
});

test("j and k go on from a linked event", async (t) => {
  const page = await openReport(t, election, { hash: "#event=52" });
  await page.press("j");
  assert.match(await selected(page), /event 54\./);
  await page.press("k");
  await page.press("k");
  assert.match(await selected(page), /event 51\./);
});

test("a page for a window opens in it, and says what it has", async (t) => {
  const page = await openReport(t, "run scenarios/raft/under-faults.yaml --from 2s --until 3s");
  assert.match(await page.text(".clock"), /^2\.\d+ s/);
  assert.match(await page.text(".legend"), /those that --from and --until select/);
});
