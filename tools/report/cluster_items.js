// Follows one key of the servers' maps, such as a transaction or a rumour, through the cluster.

import { itemsIn } from "./cluster_state.js";

/** Returns { item, path, value } for each entry of the maps among some fields. "c1#7.2" is step 2 of the item "c1#7". */
export function entriesIn(fields) {
  return [...fields].flatMap(([path, text]) =>
    (text.includes(":") ? itemsIn(text) : []).flatMap((entry) => {
      const [, key, value] = /^([^\s:{}[\]="]+):(.+)$/s.exec(entry) ?? [];
      if (key === undefined) return [];
      const [, item = key, step] = /^(.*#\d+)\.(\d+)$/.exec(key) ?? [];
      return [{ item, path, value, step }];
    }),
  );
}

/** Returns the items that these servers hold, with the most widespread first. */
export function itemsAt(servers) {
  const holders = new Map();
  for (const { fields } of servers) {
    for (const item of new Set(entriesIn(fields).map(({ item }) => item)))
      holders.set(item, (holders.get(item) ?? 0) + 1);
  }
  return [...holders.keys()].reverse().sort((a, b) => holders.get(b) - holders.get(a));
}

/** A number, such as a counter, says less than the map that holds it. */
function holding({ path, value, step }) {
  const kind = /^(-?\d+|[[{].*)$/s.test(value) ? `in ${path}` : value;
  return { kind, text: step ? `${step}: ${kind}` : kind === value ? kind : "listed" };
}

/** Adds the servers whose state changed when a message brought the item, although no map of theirs shows it. */
function addReceivers(cluster, item, traces) {
  const { timeline } = cluster;
  const first = Math.min(...traces.map((trace) => trace[0]?.event ?? Number.POSITIVE_INFINITY));
  const pattern = (name) => new RegExp(`\\b${name}=${RegExp.escape(item)}(?![\\w#@])`);
  const [, name] = pattern("(\\w+)").exec(timeline.texts[timeline.text[timeline.event.indexOf(first)]] ?? "") ?? [];
  if (!name) return;
  const carries = pattern(name);
  timeline.event.forEach((event, h) => {
    const trace = traces[cluster.numbers.get(timeline.nodes[timeline.node[h]])];
    if (!trace || trace[0]?.event <= event || !carries.test(timeline.textOf(h))) return;
    const { before, after } = timeline.statesOf(h);
    if (before !== after) trace.unshift({ event, at: timeline.at[h], kind: "seen", text: "seen" });
  });
}

/** Returns for each server the changes of its relation to an item, as { event, at, kind, text }. */
export function traceOf(cluster, item) {
  const traces = cluster.states.map((states) => {
    const trace = [];
    for (const { event, at, text } of states) {
      const entry = text.includes(item) && entriesIn(cluster.fieldsOf(text)).find((e) => e.item === item);
      const last = trace.at(-1);
      if (entry && holding(entry).text !== last?.text) trace.push({ event, at, ...holding(entry) });
      if (entry || !last || last.kind === "seen") continue;
      trace.push({ event, at, kind: "seen", text: last.kind.startsWith("in ") ? "seen" : `was ${last.text}` });
    }
    return trace;
  });
  addReceivers(cluster, item, traces);
  return traces;
}
