// The HTML report for a sweep.

import { addressedFailure } from "./address.js";
import { command, element, section, table } from "./dom.js";
import { readRun } from "./run_data.js";
import { showRun } from "./run_view.js";
import { at, count, gapRows, plural } from "./text.js";
import { headline } from "./verdict.js";

const data = JSON.parse(document.querySelector("#data").textContent);
const { result } = data;

function statusOf(group) {
  if (group.accepted) return ", accepted";
  if (group.expected) return ", as expected";
  return group.known ? ", known" : "";
}

function summary() {
  const signatures = result.failures.length;
  const expected = result.failures.every((group) => group.expected);
  const some = result.scenarios.length === 1 ? result.scenarios[0].name : plural(result.scenarios.length, "scenario");
  return element(
    "header",
    {},
    headline(result.verdict, some, plural(result.runs, "run")),
    element(
      "p",
      {},
      signatures === 0
        ? "No run failed."
        : `${count(result.fail)} of ${plural(result.runs, "run")} failed${expected ? " as expected" : ""}, with ${plural(signatures, "fingerprint")}.`,
      result.unknown > 0 && ` ${plural(result.unknown, "run")} undecided.`,
      data.extent ? ` ${data.extent}.` : !result.complete && " Some runs are missing.",
    ),
    result.scenarios.flatMap((scenario) =>
      scenario.unsatisfied_assertions.map((name) =>
        element("p", { class: "message" }, `No run of ${scenario.name} satisfied the assertion “${name}”.`),
      ),
    ),
    result.scenarios.flatMap((scenario) =>
      scenario.unmet_duties.map((line) => element("p", { class: "message" }, `Undecided: ${line}.`)),
    ),
    result.stragglers.map((straggler) => [
      element("p", { class: "message" }, `Not finished: ${straggler.message}.`),
      command(straggler.command, "Replay:"),
    ]),
  );
}

/** Shows the outcomes of a scenario's runs as a stacked bar. */
function share(scenario) {
  const part = (kind, n) =>
    n > 0 && element("span", { class: kind, style: `flex: ${n}`, title: `${count(n)} ${kind}` });
  return element(
    "div",
    { class: "share" },
    part(scenario.verdict === "pass" ? "expected" : "fail", scenario.fail),
    part("unknown", scenario.unknown),
    part("pass", scenario.pass),
  );
}

/** The bar has a line of its own, so that a narrow screen cannot cut it off. */
function scenarios() {
  const row = (scenario) =>
    element(
      "div",
      { class: "scenario" },
      element(
        "p",
        {},
        element("span", { class: `verdict ${scenario.verdict}` }, scenario.verdict),
        ` ${scenario.name}`,
        scenario.expect_violates &&
          element("span", { class: "dim" }, ` expected to violate ${scenario.expect_violates}`),
      ),
      element(
        "p",
        { class: "dim" },
        `${count(scenario.fail)} failed, ${count(scenario.pass)} passed`,
        scenario.unknown > 0 && `, ${count(scenario.unknown)} undecided`,
      ),
      share(scenario),
    );
  return section("Scenarios", result.scenarios.map(row));
}

/** Shows how many runs evaluated each check. Checks that every run evaluated share a row. */
function checks() {
  const rows = result.scenarios.flatMap(({ name, runs, checks }) => {
    const row = (names, evaluated, reason) => [name, names, `${count(evaluated)} of ${count(runs)}`, reason];
    const always = checks.filter((check) => check.not_evaluated === 0).map((check) => check.name);
    const others = checks.filter((check) => check.not_evaluated > 0);
    return [
      ...others.map((check) => row(check.name, check.evaluated, check.reason)),
      ...(always.length > 0 ? [row(always.join(", "), runs, "")] : []),
    ];
  });
  if (rows.length === 0) return [];
  const headings = ["scenario", "check", "evaluated in runs", "most common reason for skipping"];
  return [section("Checks", table(headings, rows))];
}

/** Shows which faults a swarm of real servers has tried at which triggers. */
function experiments() {
  const marks = { passed: "✓", failed: "✗", undecided: "?", "not struck": "–", untried: "·" };
  return result.scenarios.flatMap(({ name, search }) => {
    if (!search) return [];
    const triggers = new Map(search.rows.map((row) => [row.trigger, new Map()]));
    for (const row of search.rows) triggers.get(row.trigger).set(row.fault, marks[row.outcome]);
    const faults = [...new Set(search.rows.map((row) => row.fault))].sort();
    const rows = [...triggers].map(([trigger, own]) => [trigger, ...faults.map((fault) => own.get(fault) ?? "")]);
    const meanings = Object.entries(marks).map(([outcome, mark]) => `${mark} ${outcome.replace("struck", "injected")}`);
    const omitted = search.left_out.map((kind) => ` Omitted: ${kind}.`).join("");
    const legend = element("p", { class: "dim" }, `${meanings.join(", ")}. An empty cell is no experiment.${omitted}`);
    const title = result.scenarios.length > 1 ? `Experiments of ${name}` : "Experiments";
    return [section(title, legend, table(["trigger", ...faults], rows))];
  });
}

/** The likely bugs for which the scenario has no check. */
function notes() {
  const items = (result.notes ?? []).flatMap((note) => [
    element("p", {}, note.message),
    command(note.command, "Replay:"),
  ]);
  return items.length === 0 ? [] : [section("Notes", ...items)];
}

/** The parts of Linux that real programs used in any run, and that are not simulated. */
function notSimulated() {
  const rows = gapRows(result.gaps);
  return rows.length === 0 ? [] : [section("Not simulated", table(["kind", "names"], rows))];
}

/** The parts of each protocol that no run of a swarm exercised. */
function gaps() {
  const rows = (result.not_exercised ?? []).flatMap((gap) =>
    Object.entries(data.headings)
      .filter(([key]) => gap[key].length > 0)
      .map(([key, heading]) => [gap.protocol, heading, gap[key].join(", ")]),
  );
  return rows.length === 0 ? [] : [section("Not exercised", table(["protocol", "kind", "names"], rows))];
}

/** The swarm features that were enabled in runs with this fingerprint, but not in passing runs. */
function drawn({ failed, passed, features }) {
  if (features.length === 0) {
    return element("p", { class: "dim" }, "No swarm setting distinguishes these runs from the passing runs.");
  }
  const part = (n, of) => `${Math.round((100 * n) / of)}% (${count(n)} of ${count(of)})`;
  return [
    element("h4", {}, "Swarm settings correlated with this failure"),
    table(
      ["", "runs with this failure", "passing runs"],
      features.map((f) => [element("code", {}, f.feature), part(f.failed, failed), part(f.passed, passed)]),
    ),
  ];
}

function failure(group, i) {
  const more = data.failures[i];
  const { cheapest } = group;
  const place = element("div");
  const box = element(
    "section",
    { class: "failure" },
    element(
      "h2",
      {},
      element("span", { class: "verdict fail" }, group.check),
      element(
        "span",
        { class: "dim" },
        ` ${plural(group.count, "seed")}${statusOf(group)}, fingerprint ${group.fingerprint}`,
      ),
    ),
    element("p", { class: "message" }, more.run ? readMessage(more.run, group) : cheapest.message),
    group.lines.length > 0 &&
      element("pre", { class: "lines" }, `Lines that set this failure apart:\n${group.lines.join("\n")}`),
    element(
      "p",
      { class: "dim" },
      `Shortest failing run: ${cheapest.scenario}, seed ${cheapest.seed} (${plural(cheapest.events, "event")}).`,
    ),
    command(cheapest.command, "Replay:"),
    command(more.shrink, "Shrink:"),
    group.experiments
      .filter((other) => other.command !== cheapest.command)
      .map((other) => command(other.command, `Also in ${other.name}:`)),
    cheapest.like_command && command(cheapest.like_command, "More seeds:"),
    place,
    more.drawn && drawn(more.drawn),
  );
  if (!more.run) return box;
  const button = element(
    "button",
    { type: "button", onclick: () => showRun(place, readRun(more.run), i + 1) },
    "Show the run",
  );
  place.append(button);
  const openIfAddressed = () => {
    if (addressedFailure() !== i + 1) return;
    if (button.isConnected) button.click();
    if (location.hash) box.scrollIntoView();
  };
  queueMicrotask(openIfAddressed);
  addEventListener("hashchange", openIfAddressed);
  return box;
}

/** Uses the message of the shortest failing run, which is the one shown. */
function readMessage(run, group) {
  const check = run.result.checks.find(({ name }) => name === group.check);
  const violation = check?.violations[0];
  return violation ? `${violation.message}, at ${at(violation.at_s)}` : group.cheapest.message;
}

const sections = [summary(), scenarios(), ...result.failures.map(failure), ...notes(), ...checks()];
sections.push(...experiments(), ...notSimulated(), ...gaps());
document.querySelector("#page").replaceChildren(...sections);
