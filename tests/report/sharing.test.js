// Tests what a reader can pass on from a report: files, links and searches.

import assert from "node:assert/strict";
import test from "node:test";

import { csvOf } from "../../tools/report/save.js";
import { openFile, openReport, written } from "./reports.js";

const election = "run scenarios/tutorial/faults.yaml --mutant votes-twice --seed 4";

for (const command of [
  election,
  "run scenarios/raft/mutants/reads-locally.yaml",
  "run scenarios/regressions/raft-commits-old-terms.yaml",
]) {
  test(`every figure of \`${command}\` is saved as a picture and as data`, async (t) => {
    const page = await openReport(t, command);
    const figures = await page.evaluate(
      `[...document.querySelectorAll(".save")].map((links, i) => links.id = "save" + i)`,
    );
    assert.ok(figures.length >= (await page.texts("figure")).length + 2, "also the diagram and the trace");
    for (const id of figures) {
      const text = await page.download(`#${id} a`);
      assert.doesNotMatch(text, /var\(--|NaN|undefined|foreignObject|color\(srgb/);
      const parts = await page.evaluate(
        `((d) => ["parsererror", "text"].map((tag) => d.querySelectorAll(tag).length))(new DOMParser().parseFromString(${JSON.stringify(text)}, "image/svg+xml"))`,
      );
      assert.ok(parts[0] === 0 && parts[1] > 3, `${id}: ${parts}`);
      assert.match(await page.download(`#${id} a + a`), /^\w+,.*\r\n.+\r\n/);
    }
  });
}

test("a user's text stays text in the saved files", async (t) => {
  const value = JSON.stringify("<script>console.log(1)</script>");
  const who = JSON.stringify("=1+1");
  const operations = [
    [0, "invoke", "write", 1],
    [0, "ok", "write", 1],
    [who, "invoke", "read", "nil"],
    [who, "ok", "read", value],
  ];
  const lines = operations.map(([p, type, f, v]) => `{:process ${p}, :type :${type}, :f :${f}, :value ${v}}\n`);
  const page = await openReport(t, `check ${written("odd.edn", lines.join(""))} --model register`);
  assert.doesNotMatch(await page.download(".save a + a"), /(^|,)"?=/m);
  const picture = await openFile(t, written("odd.svg", await page.download(".save a")));
  assert.match(await picture.text("text"), /<script>console.log/);
  assert.deepEqual(await picture.texts("script"), []);
  assert.equal(csvOf([["=1+1", "-2", -2.5, "-a", 'a,"b"', null]]), `'=1+1,-2,-2.5,'-a,"a,""b""",\r\n`);
});

test("the address restores the selection, the zoom and the colours", async (t) => {
  const page = await openReport(t, election);
  await page.press("k");
  await page.press("k");
  await page.press("+");
  await page.enter("document.querySelector('.choices select')", "field:voted_for");
  const shown = (where) =>
    where.evaluate(
      `[document.querySelector("aside").innerText, ...[...document.querySelectorAll(".field input, .choices select")].map((e) => e.value)]`,
    );
  while (!(await page.evaluate("location.hash")).includes("colour=field")) await page.frame();
  const again = await openReport(t, election, { hash: await page.evaluate("location.hash") });
  assert.deepEqual(await shown(again), await shown(page));
  assert.notDeepEqual(
    await shown(await openReport(t, election, { hash: "#event=x&from=9&to=1&colour=%" })),
    await shown(page),
  );
});

test("the address of a sweep's page restores the failure and its selection", async (t) => {
  const sweep =
    "sweep scenarios/chord/mutants/never-notifies.yaml scenarios/two_phase_commit/mutants/commits-on-timeout.yaml --seeds 1..3";
  const page = await openReport(t, sweep);
  await page.evaluate(`[...document.querySelectorAll("button")].find((e) => e.textContent === "Show the run").click()`);
  const selection = (where) =>
    where.evaluate(`document.querySelectorAll(".failure")[1].querySelector("aside").innerText`);
  const before = await selection(page);
  await page.evaluate(`document.querySelectorAll(".failure")[1].querySelector(".story li button").click()`);
  while (!(await page.evaluate("location.hash")).includes("failure=2")) await page.frame();
  assert.notEqual(await selection(page), before);
  const again = await openReport(t, sweep, { hash: await page.evaluate("location.hash") });
  assert.equal(await selection(again), await selection(page));
});

test("the search finds event numbers, times and changed fields", async (t) => {
  const page = await openReport(t, election);
  const first = async (query) => {
    await page.press("0");
    await page.enter("document.querySelector('[type=search]')", query, "input");
    await page.clickOn("[type=search]");
    await page.press("Enter");
    return `${await page.text("output")} ${await page.evaluate("document.querySelector('aside').innerText")}`;
  };
  assert.match(await first("#52"), /^1 found RequestVote on n2.*event 52\./s);
  assert.match(await first("0.1717s n2"), /^\d found RequestVoteReply on n2.*event 67\./s);
  assert.match(await first("voted_for n3"), /^\d found .*voted_for\s+\S+\s+n\d/s);
  assert.match(await first("no_such_field"), /^0 found/);
});
