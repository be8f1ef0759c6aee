// The state of the cluster at any moment of a run. A moment is { time, event }: without an event, it follows all events
// up to that time.

import { described, splitOutsideBrackets } from "./text.js";
import { cut, firstAtLeast, lost } from "./timeline.js";

const conditions = ["up", "down", "paused", "absent"];
const halfNanosecond = 5e-10;

const isUpTo = ({ at, event }, moment) =>
  moment.event === undefined ? at <= moment.time + halfNanosecond : event <= moment.event;

/** Returns the last entry up to a moment, from a list of { at, event } in time order. */
export function lastUpTo(list, moment) {
  let [low, high] = [0, list.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isUpTo(list[middle], moment)) low = middle + 1;
    else high = middle;
  }
  return list[low - 1];
}

/** Returns each server's changes of role, term, condition and side. */
export function statusesOf({ servers, status }) {
  const lists = servers.map(() => []);
  status.event.forEach((event, i) => {
    lists[status.server[i]].push({
      event,
      at: status.at_ns[i] / 1e9,
      role: status.roles[status.role[i]],
      term: status.term[i],
      condition: conditions[status.condition[i]],
      side: status.side[i],
    });
  });
  return lists;
}

/** Returns [path, value] for each field. The fields of a struct or a component have paths such as "last.index". */
function flatFields(text, prefix = "") {
  return described(text).fields.flatMap(([name, value]) => {
    const inner = /^\{.*\}$/s.test(value) ? flatFields(value.slice(1, -1), `${prefix}${name}.`) : [];
    return inner.length > 0 ? inner : [[prefix + name, value]];
  });
}

/** Returns the items of a list, or else the value itself. */
export const itemsIn = (value) => (/^\[.*\]$/s.test(value) ? splitOutsideBrackets(value.slice(1, -1)) : [value]);

export class Cluster {
  #parsed = new Map();

  constructor(run) {
    const { cluster } = run;
    this.timeline = run.timeline;
    this.usualDelay = run.usualDelay;
    this.names = cluster.servers;
    this.numbers = new Map(this.names.map((name, server) => [name, server]));
    this.lanes = this.names.map((name) => run.nodes.indexOf(name));
    this.statuses = statusesOf(cluster);
    this.cuts = cluster.cuts.map(([event, at_ns, links]) => ({ event, at: at_ns / 1e9, links }));
    this.samples = cluster.samples.map(([event, at_ns]) => ({ event, at: at_ns / 1e9 }));
    /** For each server, its described states as { event, at, text }. */
    this.states = this.names.map(() => []);
    if (cluster.fields.length > 0) this.#addRecorded(run);
    this.#addSampled(cluster);
    for (const states of this.states) states.sort((a, b) => a.event - b.event);
    this.paths = this.#pathsInOrder(cluster.shown_first.split(/\s*,\s*/));
  }

  #addRecorded({ timeline, nodes }) {
    const add = (lane, event, at, text) => {
      const states = this.states[this.numbers.get(nodes[lane])];
      if (states && text !== undefined && text !== states.at(-1)?.text) states.push({ event, at, text });
    };
    timeline.stretches.forEach((stretch, i) => {
      const [first, end] = [timeline.begins[i], timeline.begins[i + 1] ?? timeline.event.length];
      if (first === end) return;
      for (const [lane, text] of stretch.before.entries()) {
        const states = this.states[this.numbers.get(nodes[lane])];
        states?.push({ event: timeline.event[first] - 1, at: stretch.from, text: timeline.texts[text] ?? "" });
      }
      for (let h = first; h < end; ++h) {
        add(timeline.node[h], timeline.event[h], timeline.at[h], timeline.texts[timeline.after[h]]);
      }
    });
  }

  /** A sample has the fields that changed. It is not needed where the server's events are recorded. */
  #addSampled({ samples, fields }) {
    const known = this.names.map(() => new Map());
    const withLanes = this.lanes.flatMap((lane, server) => (lane >= 0 ? [server] : []));
    samples.forEach((sample, i) => {
      const changed = new Set(withLanes);
      for (const [field, value, ...servers] of sample.slice(2)) {
        for (const server of servers) {
          known[server].set(fields[field], value);
          changed.add(server);
        }
      }
      const isRecorded = this.timeline.covers(this.samples[i].at, this.samples[i].at);
      for (const server of changed) {
        if (isRecorded && this.lanes[server] >= 0) continue;
        const text = [...known[server]].map(([name, value]) => `${name}=${value}`).join(" ");
        this.states[server].push({ ...this.samples[i], text });
      }
    });
  }

  #pathsInOrder(first) {
    const paths = new Set();
    for (const states of this.states) {
      for (const state of [states[0], states[states.length >> 1], states.at(-1)]) {
        for (const path of this.fieldsOf(state?.text).keys()) paths.add(path);
      }
    }
    paths.delete("role");
    this.declared = first.filter((path) => paths.has(path));
    return [...new Set([...this.declared, ...paths])];
  }

  fieldsOf(text = "") {
    if (!this.#parsed.has(text)) this.#parsed.set(text, new Map(flatFields(text)));
    return this.#parsed.get(text);
  }

  /** Returns { name, role, term, condition, side, fields } for each server. One that is not running has no fields. */
  serversAt(moment) {
    return this.names.map((name, server) => {
      const { role = "", term = 0, condition = "absent", side = 0 } = lastUpTo(this.statuses[server], moment) ?? {};
      const runs = condition === "up" || condition === "paused";
      const fields = this.fieldsOf(runs ? lastUpTo(this.states[server], moment)?.text : "");
      return { name, role, term, condition, side, fields };
    });
  }

  /** Returns the servers that a value names, if it names nothing else. */
  serversIn(value = "") {
    const servers = itemsIn(value).map((item) => this.numbers.get(item));
    return servers.includes(undefined) ? [] : servers;
  }

  /** Returns { message, progress, isDropped } for each recorded message in flight. One that is dropped ends halfway. */
  messagesAt(moment) {
    const { timeline, usualDelay } = this;
    const has = (handler) => isUpTo({ at: timeline.at[handler], event: timeline.event[handler] }, moment);
    const list = [];
    const end = firstAtLeast(timeline.sent, moment.time + halfNanosecond);
    for (let m = firstAtLeast(timeline.latest, moment.time - usualDelay); m < end; ++m) {
      const [sent, arrived] = [timeline.sent[m], timeline.arrived[m]];
      if (timeline.from[m] === timeline.to[m] || (timeline.sender[m] >= 0 && !has(timeline.sender[m]))) continue;
      if (timeline.handledBy[m] >= 0 && has(timeline.handledBy[m])) continue;
      const share = (moment.time - sent) / ((arrived - sent || usualDelay) + halfNanosecond);
      const isDropped = Boolean(timeline.fate[m] & (lost | cut));
      if (share <= 1) list.push({ message: m, progress: isDropped ? share / 2 : share, isDropped });
    }
    return list;
  }
}
