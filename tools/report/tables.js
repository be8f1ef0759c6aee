// The sections below the diagram: checks, operations, metrics and the scenario.

import { element, section, table } from "./dom.js";
import { at, count, gapRows, lasting, plural } from "./text.js";
import { notChecked } from "./verdict.js";

const verdictCell = (name) => element("span", { class: `verdict ${name}` }, name);
const toTime = (time, show) => element("button", { type: "button", class: "link", onclick: show }, at(time));

const defined = (text) => element("p", { class: "definition" }, text);

function checks({ result, violation }) {
  return section(
    "Checks",
    table(
      undefined,
      result.checks.map((check) => [
        verdictCell(check.verdict),
        check.name,
        check.violations.length > 0 ? plural(check.violations.length, "violation") : (check.note ?? ""),
      ]),
    ),
    violation && notChecked(result),
  );
}

/** Shows ten rows and collapses the rest. */
function long(headings, rows) {
  return [
    table(headings, rows.slice(0, 10)),
    rows.length > 10 &&
      element(
        "details",
        {},
        element("summary", {}, `${count(rows.length - 10)} more`),
        table(headings, rows.slice(10)),
      ),
  ];
}

/** `show` is called with an operation. */
function operations(run, show) {
  const row = (op) => [
    toTime(op.at_s, () => show(op)),
    op.client,
    element("code", {}, op.asked),
    op.outcome + (op.timed_out ? " (timed out)" : "") + (op.answer ? `: ${op.answer}` : ""),
    op.until_s === null ? "–" : lasting(op.until_s - op.at_s),
  ];
  const slow = run.operations
    .filter((op) => op.outcome === "succeeded")
    .sort((a, b) => b.until_s - b.at_s - (a.until_s - a.at_s));
  const failed = run.operations.filter((op) => op.outcome !== "succeeded");
  const headings = ["time", "client", "request", "outcome", "latency"];
  return [
    slow.length > 0 && section("Slowest operations", long(headings, slow.map(row))),
    failed.length > 0 &&
      section(
        "Unsuccessful operations",
        long(headings, failed.map(row)),
        failed.length < run.unserved && defined(`These are the first ${failed.length} of ${count(run.unserved)}.`),
      ),
  ];
}

function quantiles({ quantiles: list }) {
  if (list.length === 0) return undefined;
  const names = { 0: "shortest", 0.5: "median", 1: "longest" };
  const most = Math.log(list.at(-1)[1] / list[0][1]) || 1;
  return section(
    "Latency",
    table(
      undefined,
      list.map(([share, latency]) => [
        names[share] ?? `${Number((share * 100).toFixed(4))}%`,
        lasting(latency),
        element("span", { class: "bar", style: `width: ${2 + (12 * Math.log(latency / list[0][1])) / most}em` }),
      ]),
      { class: "quantiles" },
    ),
    defined(
      "Of the operations that began after the first response and before the end of the scenario's duration, this counts two kinds: successful ones with the time until their response, and those that had not ended when the run did with their wait so far, but at least the median. The bars use a logarithmic scale.",
    ),
  );
}

/** `show` is called with a time. */
function incidents({ result }, show) {
  if (result.incidents.length === 0) return undefined;
  const back = (i) => (i.recovered === null ? "–" : i.recovered ? lasting(i.recovery_s) : "not reached");
  return section(
    "Client impact of faults",
    long(
      ["time", "fault", "outage", "full throughput", "unavailable ops", "unknown ops", "clients hit"],
      result.incidents.map((i) => [
        toTime(i.from_s, () => show({ at_s: i.from_s, client: i.on[0] })),
        element("span", { title: i.faults.join(", ") }, i.faults.length > 1 ? "several" : i.faults),
        lasting(i.unanswered_s),
        back(i),
        count(i.failed),
        count(i.unknown),
        element("span", { title: i.clients.join(" ") }, count(i.clients.length)),
      ]),
    ),
    defined(
      "Outage: the longest time in which a client waited and no operation succeeded. Full throughput: the time from the start of the fault until three windows in a row had 90% of the expected successes; the next fault or the end of the load can come first, and the run still pass the check “recovery”, which only asks for responses. A dash means that it cannot be measured: nothing had succeeded before the fault, or the next fault came within three windows. An unavailable operation had no effect, and an unknown one may have had. A client is hit if it had either, or waited longer than the outage threshold.",
    ),
  );
}

function load({ result }) {
  if (result.load.length === 0) return undefined;
  const time = (ms) => (ms === null ? "–" : lasting(ms / 1e3));
  return section(
    "Latency vs. load",
    table(
      ["offered", "throughput", "p50", "p99", ""],
      result.load.map((s) => [
        `${count(s.rate_per_s)}/s`,
        `${count(s.throughput_per_s)}/s`,
        time(s.p50_ms),
        time(s.p99_ms),
        s.knee && "knee",
      ]),
    ),
    defined(
      "Each row is a step of the load. The knee is the step with the best ratio of throughput to median latency.",
    ),
  );
}

const meanings = {
  operations: "rejected: the result was “no”; unavailable: not processed; unknown: may have taken effect",
  throughput: "successful responses, from the first response to the end of the scenario's duration",
  "during faults": "the same while any fault was active",
  capacity: "the highest rate of served operations in any step of the load",
  available: "outside of outages, in which no operation succeeds and one waits longer than the threshold",
  attempts: "requests that clients sent, with retries",
  "per operation": "the totals in the time of the throughput, divided by its successful responses",
  "longest gap": "while a client was waiting",
  messages: "lost: dropped at random or by a fault; blocked: stopped by a partition, or its receiver was down",
  events: "handlers, disk operations and faults",
  digest: "a hash of all events, which a replay repeats",
};

function figures({ result, all_nodes, definitions }) {
  const { outcomes, messages, per_operation: each, during_faults: during, capacity } = result;
  const rows = [
    [
      "operations",
      `${count(outcomes.succeeded)} succeeded, ${count(outcomes.rejected)} rejected, ${count(outcomes.unavailable)} unavailable, ${count(outcomes.unknown)} unknown (${count(result.operations.timed_out)} timed out)`,
    ],
    ["throughput", `${count(result.throughput_per_s)}/s`],
    during && [
      "during faults",
      `${count(during.throughput_per_s)}/s${during.p50_ms === null ? "" : `, median latency ${lasting(during.p50_ms / 1e3)}`}`,
    ],
    capacity && ["capacity", `${capacity.at_least ? "at least " : ""}${count(capacity.rate_per_s)}/s`],
    result.availability !== null && [
      "available",
      `${(100 * result.availability).toFixed(2)}% of the time (outage threshold: ${lasting(result.outage_threshold_ms / 1e3)})`,
    ],
    result.attempts_per_operation > 1 && ["attempts", `${result.attempts_per_operation.toFixed(2)} per operation`],
    each && [
      "per operation",
      `${each.messages.toFixed(1)} messages, ${count(each.bytes)} bytes, ${each.syncs.toFixed(2)} fsyncs`,
    ],
    result.longest_gap && [
      "longest gap",
      `${lasting(result.longest_gap.length_s)} without a successful operation, starting at ${at(result.longest_gap.from_s, 1e-3)}`,
    ],
    [
      "messages",
      `${count(messages.sent)} sent, ${count(messages.delivered)} delivered, ${count(messages.lost)} lost, ${count(messages.cut)} blocked, ${count(messages.duplicated)} duplicated`,
    ],
    ...Object.entries(result.metrics)
      .filter(([, n]) => n > 0)
      .map(([name, n]) => [name, count(n)]),
    ...result.fault_points
      .filter((p) => p.reached > 0)
      .map((p) => [`fault point ${p.name}`, `taken ${count(p.taken)} of ${plural(p.reached, "time")}`]),
    ["nodes", count(all_nodes)],
    ["simulated", at(result.simulated_s, 1e-3)],
    ["events", count(result.events)],
    ["digest", element("code", {}, result.digest)],
    ...gapRows(result.gaps).map(([kind, names]) => ["not simulated", `${kind}: ${names}`]),
    ...result.notes.map((note) => ["note", note]),
  ];
  const explained = ([name, value]) => {
    const meaning = [meanings, definitions].find((known) => Object.hasOwn(known, name))?.[name];
    return [name, [value, meaning && defined(meaning)]];
  };
  return section("Metrics", table(undefined, rows.filter(Boolean).map(explained)));
}

/** `show` is called with a time or an operation to display in the diagram. */
export function tables(run, show) {
  const faults =
    run.faults.length > 0 &&
    section(
      "Faults",
      long(
        ["time", "fault", "nodes", "duration"],
        run.faults.map((fault) => [
          toTime(fault.from, () => show({ at_s: fault.from, client: fault.nodes[0] })),
          fault.name,
          [
            fault.nodes.length > 16 ? plural(fault.nodes.length, "node") : fault.nodes.join(" "),
            fault.detail && ` (${fault.detail})`,
          ],
          fault.until > fault.from ? lasting(fault.until - fault.from) : "",
        ]),
      ),
    );
  return element(
    "div",
    { class: "tables" },
    checks(run),
    operations(run, show),
    quantiles(run),
    faults,
    incidents(run, show),
    load(run),
    figures(run),
    (run.about || run.scenario) &&
      section(
        "Scenario",
        element("p", { class: "dim about" }, run.about),
        run.scenario && element("pre", { tabindex: "0" }, run.scenario),
      ),
  );
}
