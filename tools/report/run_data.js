// Converts a run report's data to the form that its components use.

import { statusesOf } from "./cluster_state.js";
import { findConflict, Logs } from "./logs.js";
import { roundDurations } from "./text.js";
import { Timeline } from "./timeline.js";

/** Returns for each lane the periods with one role and term. */
function periodsOf(data, end) {
  const statuses = statusesOf(data.cluster);
  return data.nodes.map((node) => {
    const periods = [];
    for (const { at, role, term, condition } of statuses[data.cluster.servers.indexOf(node)] ?? []) {
      const name = condition === "down" ? "down" : role;
      const last = periods.at(-1);
      if (last && last.name === name && last.term === term) continue;
      if (last) last.until = at;
      periods.push({ name, rank: data.roles.indexOf(name), term: name ? term : 0, from: at, until: end });
    }
    return periods;
  });
}

/** Returns the periods in which any fault was active. */
export function joined(faults) {
  const spans = [];
  for (const { from, until } of faults.toSorted((a, b) => a.from - b.from)) {
    const last = spans.at(-1);
    if (last && from <= last.until) last.until = Math.max(last.until, until);
    else spans.push({ from, until });
  }
  return spans;
}

/** Uses a sample, which is enough to estimate the typical message latency. */
function usualDelay({ sent, arrived }) {
  const delays = [];
  for (let m = 0; m < sent.length; m += Math.ceil(sent.length / 2000)) {
    if (arrived[m] >= sent[m]) delays.push(arrived[m] - sent[m]);
  }
  return delays.sort((a, b) => a - b)[(delays.length - 1) >> 1] ?? 0;
}

export function readRun(data) {
  const { result } = data;
  const timeline = new Timeline(data);
  const end = result.simulated_s;
  const faults = result.faults
    .filter((fault) => fault.on.length > 0)
    .map((fault) => ({
      name: fault.name,
      detail: roundDurations(fault.detail ?? ""),
      from: fault.at_s,
      until: Math.min(fault.until_s ?? fault.at_s, end),
      nodes: fault.on,
      on: fault.on.map((n) => data.nodes.indexOf(n)).filter((lane) => lane >= 0),
    }));
  const violations = result.checks
    .flatMap((check) => check.violations.map((v) => ({ ...v, check: check.name })))
    .sort((a, b) => a.event - b.event);
  const run = {
    ...data,
    timeline,
    end,
    faults,
    troubled: joined(faults),
    troubledLanes: data.nodes.map((_, lane) => joined(faults.filter((fault) => fault.on.includes(lane)))),
    violations: violations.filter(
      (v, i) => v.event !== violations[i - 1]?.event || v.message !== violations[i - 1]?.message,
    ),
    periods: periodsOf(data, end),
    suspect: data.why.story.find((line) => line.suspect),
    slice: data.slice_s,
    mostActive: Math.max(1, ...data.activity.map((counts) => Math.max(...counts))),
    usualDelay: usualDelay(timeline),
    logs: new Logs(data.log_changes),
  };
  // The violation that the report explains. An expected one may precede it.
  run.violation = run.violations.find(({ check }) => check === data.lead?.check) ?? run.violations[0];
  run.conflict = data.lead?.kind === "safety" ? findConflict(run, run.violation) : undefined;
  return run;
}
