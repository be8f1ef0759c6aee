// Replicated logs as rows of entries, as in Figure 8 of the Raft paper.

import { element } from "./dom.js";
import { savable } from "./save.js";
import { at } from "./text.js";

const maxPanels = 5;
const maxColumns = 10;

/** The logs of all servers over time. A log is { first, commit, entries }, and an entry is { term, identity }. */
export class Logs {
  constructor(changes) {
    const current = [];
    this.changes = changes.map(([event, at_ns, lane, first, commit, from, terms, identities]) => {
      const old = current[lane];
      const kept = old && from > first ? old.entries.slice(first - old.first, from - old.first) : [];
      const entries = [...kept, ...terms.map((term, i) => ({ term, identity: identities[i] }))];
      current[lane] = { event, at_s: at_ns / 1e9, lane, first, commit, entries };
      return current[lane];
    });
  }

  /** Returns each lane's log after an event. A node that is down has the log that it last had. */
  after(event) {
    const logs = [];
    for (const log of this.changes) {
      if (log.event > event) break;
      logs[log.lane] = log;
    }
    return logs;
  }

  /**
   * Returns an index at which a log after `event` contradicts an entry that some node had committed. The `suspects`
   * are the lanes to examine. A `leader` must hold the last committed entry, so its highest conflict is the one that
   * counts; other logs conflict from their first wrong committed entry. The `named` indexes take precedence.
   */
  conflict(event, suspects, leader, named = []) {
    const committed = new Map();
    for (const { event: when, first, commit, entries } of this.changes) {
      if (when > event) break;
      for (let index = Math.min(commit, first + entries.length - 1); index >= first && !committed.has(index); --index) {
        committed.set(index, entries[index - first]);
      }
    }
    const logs = this.after(event).filter((log) => suspects.includes(log.lane));
    const contradicts = (log, index) => {
      const entry = entryAt(log, index);
      if (!entry) return log.lane === leader && index >= log.first;
      return (log.lane === leader || index <= log.commit) && entry.identity !== committed.get(index).identity;
    };
    const all = [...committed.keys()].filter((i) => logs.some((log) => contradicts(log, i))).sort((a, b) => a - b);
    const index = all.find((i) => named.includes(i)) ?? all.at(leader === undefined ? 0 : -1);
    if (index === undefined) return undefined;
    const wrong = logs.find((log) => contradicts(log, index));
    return { index, entry: committed.get(index), lane: wrong.lane, rival: entryAt(wrong, index) };
  }

  /** Returns the changes up to `event` that created, replaced, removed or first committed one of the `entries` at an index. */
  historyOf(index, entries, event) {
    const steps = [];
    const held = [];
    const seen = new Set();
    const committed = new Set();
    for (const log of this.changes) {
      if (log.event > event) break;
      const entry = entryAt(log, index);
      const old = held[log.lane];
      held[log.lane] = entry;
      if (!entry && index >= log.first && old?.identity === entries[0].identity) {
        steps.push({ log, what: "loses", entry: old });
      }
      if (!entries.some(({ identity }) => identity === entry?.identity)) continue;
      const step = (what) => steps.push({ log, what, entry });
      if (log.commit >= index && !committed.has(entry.identity)) step("commits");
      else if (!seen.has(entry.identity)) step("has");
      else if (old && old.identity !== entry.identity && committed.has(old.identity)) step("overwrites it with");
      else if (old?.identity !== entry.identity && committed.size === 0) step("receives");
      if (log.commit >= index) committed.add(entry.identity);
      seen.add(entry.identity);
    }
    for (const dispensable of ["receives", "overwrites it with", "loses", "has"]) {
      while (steps.length >= maxPanels && steps.some(({ what }) => what === dispensable)) {
        steps.splice(
          steps.findIndex(({ what }) => what === dispensable),
          1,
        );
      }
    }
    return steps;
  }
}

const entryAt = (log, index) => log.entries[index - log.first];

const roleAt = (run, lane, time) => run.periods[lane].findLast(({ from, until }) => from <= time && time <= until);

function columnsAround(logs, focus, most) {
  const last = Math.max(...logs.map((log) => log.first + log.entries.length - 1), focus ?? 0);
  const end = focus === undefined ? last : Math.min(last, focus + Math.floor(most / 3));
  const first = Math.max(1, end - most + 1);
  return Array.from({ length: end - first + 1 }, (_, i) => first + i);
}

/** `tints` numbers the terms, so that each has the same colour in all grids that share it. */
function logGrid(run, logs, time, columns, focus, tints) {
  const cell = (log, index) => {
    const entry = entryAt(log, index);
    const kind = `${index === focus ? "focus" : ""} ${entry ? "entry" : ""} ${index <= log.commit ? "committed" : ""}`;
    if (!entry) return element("td", { class: kind }, index < log.first && "·");
    if (!tints.has(entry.term)) tints.set(entry.term, tints.size);
    const style = `--tint: var(--series-${tints.get(entry.term) % 8})`;
    return element("td", { class: kind, style }, element("span", {}, entry.term));
  };
  const roles = logs.map(({ lane }) => roleAt(run, lane, time));
  const row = (log) => {
    const role = roleAt(run, log.lane, time);
    const isDown = role?.name === "down";
    const end = log.first + log.entries.length - 1;
    const isStale = role?.rank === 0 && roles.some((other) => other?.rank === 0 && other.term > role.term);
    return element(
      "tr",
      { class: isDown && "down" },
      element("th", { scope: "row", class: role?.rank === 0 && !isStale && "leads" }, run.nodes[log.lane]),
      columns.map((index) => cell(log, index)),
      element(
        "td",
        { class: "role" },
        isStale ? "stale" : isDown || role?.rank === 0 ? role.name : end < columns[0] && end > 0 && `ends at ${end}`,
      ),
    );
  };
  const heading = (index) => element("th", { scope: "col", class: index === focus && "focus" }, index);
  return element(
    "table",
    { class: "log-grid" },
    element("tr", {}, element("td"), columns.map(heading)),
    logs.filter(Boolean).map(row),
  );
}

/** Returns the ends of all logs after an event, or nothing if the protocol shows none. */
export function logsAfter(run, event, time) {
  const logs = run.logs.after(event).filter(Boolean);
  if (!logs.some((log) => log.entries.length > 0)) return undefined;
  const focus = run.conflict?.index;
  const grid = logGrid(run, logs, time, columnsAround(logs, focus, 7), focus, new Map(run.conflict?.tints));
  return element("div", { class: "wide" }, grid);
}

/** Finds the committed entry that a violation contradicts, and the steps that led there. */
export function findConflict(run, violation) {
  const suspects = violation.nodes.map((name) => run.nodes.indexOf(name)).filter((lane) => lane >= 0);
  const leader = suspects.find((lane) => roleAt(run, lane, violation.at_s)?.rank === 0);
  const indexes = (run.why.subjects?.values ?? []).filter(({ field }) =>
    /index|slot|applied|^commit$|^op$/.test(field),
  );
  const named = indexes.map(({ value }) => Number(value));
  const found = run.logs.conflict(violation.event, suspects, leader, named);
  if (!found) return undefined;
  const steps = run.logs
    .historyOf(found.index, [found.entry, found.rival].filter(Boolean), violation.event - 1)
    .map(({ log, what, entry }) => ({
      event: log.event,
      at_s: log.at_s,
      node: run.nodes[log.lane],
      text: `${run.nodes[log.lane]} ${what} ${entry.identity === found.entry.identity ? "the entry" : "a rival"}`,
    }));
  steps.push({
    event: violation.event,
    at_s: violation.at_s,
    node: run.nodes[found.lane],
    text: `${run.nodes[found.lane]} contradicts it`,
  });
  steps.forEach((step, i) => {
    step.letter = String.fromCharCode(97 + i);
  });
  return { ...found, steps, tints: new Map() };
}

/** `show` is called with the event of a panel that is clicked. */
export function logPanels(run, show) {
  const { index, entry, steps, tints } = run.conflict;
  const all = steps.map(({ event }) => run.logs.after(event).filter(Boolean));
  const columns = columnsAround(
    all.flat(),
    index,
    Math.min(maxColumns, Math.floor((index < 100 ? 30 : 25) / steps.length)),
  );
  const panel = (step, i) =>
    element(
      "div",
      { class: i === steps.length - 1 ? "panel last" : "panel" },
      element(
        "button",
        { type: "button", class: "link", onclick: () => show(step), title: at(step.at_s) },
        element("b", { class: "letter" }, step.letter),
        step.text,
      ),
      logGrid(run, all[i], step.at_s, columns, index, tints),
    );
  const rows = steps.flatMap((step, i) =>
    all[i].map((log) => [
      step.letter,
      step.at_s,
      run.nodes[log.lane],
      log.commit,
      ...columns.map((k) => entryAt(log, k)?.term),
    ]),
  );
  const figure = element(
    "figure",
    { class: "picture logs" },
    element("h2", {}, `How entry ${index} of term ${entry.term} was committed and then contradicted`),
    element("div", { class: "panels" }, steps.map(panel)),
    element(
      "figcaption",
      {},
      "Each box is a log entry with its term. It is filled if that server knows it to be committed.",
      all.flat().some((log) => log.first > columns[0]) && " A dot is an entry that was compacted or not recorded.",
    ),
  );
  return savable(figure, "logs", () => [
    ["step", "time_s", "server", "commit", ...columns.map((k) => `term_${k}`)],
    ...rows,
  ]);
}
