// A run's recording, prepared for drawing and searching. The handlers and messages of all recorded periods are stored
// in typed arrays in time order. Times are in seconds.

const none = -1;

/** Bit flags for a message's delivery outcome. */
export const lost = 1;
export const cut = 2;
export const duplicated = 4;

function column(parts, values, make) {
  const all = new make(parts.reduce((sum, part) => sum + part.length, 0));
  let begin = 0;
  parts.forEach((part, i) => {
    if (values) for (let at = 0; at < part.length; ++at) all[begin + at] = values(part[at], i);
    else all.set(part, begin);
    begin += part.length;
  });
  return all;
}

/** Returns each part's offset in their concatenation. */
function beginnings(parts) {
  const list = [0];
  for (const part of parts) list.push(list.at(-1) + part.length);
  return list.slice(0, -1);
}

export class Timeline {
  constructor(data) {
    const { stretches, texts, nodes } = data;
    this.nodes = nodes;
    this.texts = texts;
    this.stretches = stretches.map((s) => ({
      from: s.from_ns / 1e9,
      until: s.until_ns / 1e9,
      first: s.first,
      last: s.last,
      before: s.before,
    }));
    const handlers = stretches.map((s) => s.handlers);
    const messages = stretches.map((s) => s.messages);
    const firstHandler = beginnings(handlers.map((h) => h.event ?? []));
    const firstMessage = beginnings(messages.map((m) => m.from ?? []));
    const inSeconds = (value) => (value < 0 ? Number.NaN : value / 1e9);
    const take = (parts, name, values, make) =>
      column(
        parts.map((p) => p[name] ?? []),
        values,
        make,
      );
    const handler = (value, i) => (value < 0 ? none : value + firstHandler[i]);
    const message = (value, i) => (value < 0 ? none : value + firstMessage[i]);

    this.event = take(handlers, "event", undefined, Float64Array);
    this.at = take(handlers, "at_ns", inSeconds, Float64Array);
    this.node = take(handlers, "node", undefined, Uint16Array);
    this.kind = take(handlers, "kind", undefined, Int32Array);
    this.text = take(handlers, "text", undefined, Int32Array);
    this.after = take(handlers, "after", undefined, Int32Array);
    this.message = take(handlers, "message", message, Int32Array);
    this.cause = take(handlers, "cause", handler, Int32Array);

    this.from = take(messages, "from", undefined, Uint16Array);
    this.to = take(messages, "to", undefined, Uint16Array);
    this.sent = take(messages, "sent_ns", inSeconds, Float64Array);
    this.arrived = take(messages, "arrived_ns", inSeconds, Float64Array);
    this.payload = take(messages, "text", undefined, Int32Array);
    this.fate = take(messages, "fate", undefined, Uint8Array);
    this.sender = take(messages, "handler", handler, Int32Array);

    this.latest = latestArrivals(this);
    this.handledBy = new Int32Array(this.from.length).fill(none);
    this.previous = new Int32Array(this.event.length).fill(none); // On the same node, in the same period.
    this.next = new Int32Array(this.event.length).fill(none);
    this.begins = Uint32Array.from(firstHandler);
    const last = new Int32Array(nodes.length);
    for (let h = 0, stretch = -1; h < this.event.length; ++h) {
      while (firstHandler[stretch + 1] <= h) {
        ++stretch;
        last.fill(none);
      }
      if (this.message[h] >= 0 && this.handledBy[this.message[h]] < 0) this.handledBy[this.message[h]] = h;
      this.previous[h] = last[this.node[h]];
      if (this.previous[h] >= 0) this.next[this.previous[h]] = h;
      last[this.node[h]] = h;
    }
    this.#findEffects();
  }

  /** The messages and handlers that each handler led to, as ranges of one list. */
  #findEffects() {
    const of = (causes) => {
      const first = new Uint32Array(this.event.length + 1);
      for (const c of causes) if (c >= 0) ++first[c + 1];
      for (let i = 1; i < first.length; ++i) first[i] += first[i - 1];
      const list = new Uint32Array(first.at(-1));
      const next = first.slice();
      causes.forEach((c, i) => {
        if (c >= 0) list[next[c]++] = i;
      });
      return (h) => list.subarray(first[h], first[h + 1]);
    };
    this.messagesOf = of(this.sender);
    this.effectsOf = of(this.cause);
  }

  textOf(h) {
    return this.texts[this.text[h]] || this.texts[this.kind[h]];
  }

  nameOf(h) {
    return firstWord(this.textOf(h));
  }

  messageName(m) {
    return firstWord(this.texts[this.payload[m]]);
  }

  stretchOf(h) {
    let i = this.begins.length - 1;
    while (this.begins[i] > h) --i;
    return this.stretches[i];
  }

  /** Returns the node's state before and after, as text. For a restart, "before" is its state before the crash. */
  statesOf(h) {
    const before = this.previous[h] >= 0 ? this.after[this.previous[h]] : this.stretchOf(h).before[this.node[h]];
    return { before: this.texts[before], after: this.texts[this.after[h]] };
  }

  /** The handler and its causes, the latest first. */
  causesOf(h) {
    const chain = [];
    for (let i = h; i >= 0; i = this.cause[i]) chain.push(i);
    return chain;
  }

  /** Returns its cause or, if it has none, the last handler that changed its node's state. */
  leadingTo(h) {
    return this.cause[h] >= 0 ? this.cause[h] : this.changeBefore(h);
  }

  changeBefore(h) {
    for (let i = this.previous[h]; i >= 0; i = this.previous[i]) {
      const { before, after } = this.statesOf(i);
      if (before !== after) return i;
    }
    return none;
  }

  /** Returns the last handler up to a time and an event, preferring these nodes if they were recently active. */
  handlerAt(time, event = Number.POSITIVE_INFINITY, nodes = []) {
    const end = Math.min(firstAtLeast(this.at, time + 5e-10), firstAtLeast(this.event, event + 1));
    const lanes = nodes.map((n) => this.nodes.indexOf(n));
    for (let h = end - 1; h >= Math.max(0, end - 2000); --h) {
      if (lanes.length === 0 || lanes.includes(this.node[h])) return h;
    }
    return end - 1;
  }

  covers(from, until) {
    return this.stretches.some((s) => s.from <= from && until <= s.until);
  }
}

/** The running maximum of arrival times. It is sorted, so a view can search it for its first message. */
function latestArrivals(timeline) {
  const latest = new Float64Array(timeline.sent.length);
  let most = 0;
  for (let m = 0; m < latest.length; ++m) {
    most = Math.max(most, timeline.sent[m], timeline.arrived[m] || 0);
    latest[m] = most;
  }
  return latest;
}

/** Returns a heading, and a row for each handler and each undelivered message in a range of time. */
export function eventsInView(timeline, { from, until }) {
  const { nodes, texts } = timeline;
  const rows = [];
  for (let h = firstAtLeast(timeline.at, from); timeline.at[h] <= until; ++h) {
    const m = timeline.message[h];
    const origin = [nodes[timeline.from[m]], timeline.sent[m]];
    rows.push([
      timeline.at[h],
      timeline.event[h],
      nodes[timeline.node[h]],
      texts[timeline.kind[h]],
      ...origin,
      timeline.textOf(h),
    ]);
  }
  for (let m = firstAtLeast(timeline.sent, from); timeline.sent[m] <= until; ++m) {
    if (timeline.handledBy[m] >= 0) continue;
    const kind = timeline.fate[m] & cut ? "blocked" : timeline.fate[m] & lost ? "lost" : "not handled";
    const origin = [nodes[timeline.from[m]], timeline.sent[m]];
    rows.push([timeline.sent[m], "", nodes[timeline.to[m]], kind, ...origin, texts[timeline.payload[m]]]);
  }
  return [["time_s", "event", "node", "kind", "from", "sent_s", "text"], ...rows.sort((a, b) => a[0] - b[0])];
}

export function firstWord(text) {
  const end = text.indexOf(" ");
  return end < 0 ? text : text.slice(0, end);
}

/** Returns the first index in a sorted array whose element is not less than `value`. */
export function firstAtLeast(sorted, value) {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] < value) low = middle + 1;
    else high = middle;
  }
  return low;
}
