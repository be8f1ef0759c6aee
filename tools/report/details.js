// The details of one event or message: its payload, its node's state before and after, its cause and its effects.

import { itemsIn } from "./cluster_state.js";
import { element, table } from "./dom.js";
import { logsAfter } from "./logs.js";
import { at, compared, count, described, lasting } from "./text.js";
import { cut, duplicated, lost } from "./timeline.js";

function fateOf(timeline, m) {
  const fate = timeline.fate[m];
  if (fate & cut) return "blocked by a partition, or because its receiver was down";
  if (fate & lost) return "lost";
  if (Number.isNaN(timeline.arrived[m])) return "still in flight";
  const twice = fate & duplicated ? " (duplicated)" : "";
  return `delivered after ${lasting(timeline.arrived[m] - timeline.sent[m])}${twice}`;
}

export function messageInWords(timeline, m) {
  const [from, to] = [timeline.nodes[timeline.from[m]], timeline.nodes[timeline.to[m]]];
  return `${timeline.messageName(m)} from ${from} to ${to}, ${fateOf(timeline, m)}`;
}

const fieldsTable = (text) => {
  const { fields } = described(text);
  return (
    fields.length > 0 &&
    table(
      undefined,
      fields.map(([name, value]) => [name, element("code", {}, value)]),
    )
  );
};

/** Of a long list, returns the items that the other one lacks. */
function apart(value, other = "") {
  if (!(value?.length > 60 && value.startsWith("[") && other.startsWith("["))) return value;
  const [items, others] = [itemsIn(value), new Set(itemsIn(other))];
  const own = items.filter((item) => !others.has(item));
  return own.length === items.length ? value : `[… ${own.join(" ")}]`;
}

/** Changed fields come first and are highlighted. The others are collapsed. */
function stateTable({ before, after }) {
  const rows = compared(before, after);
  const changed = rows.filter(([, old, now]) => old !== now);
  const same = rows.filter(([, old, now]) => old === now);
  const code = (value) => (value === undefined ? "–" : element("code", {}, value));
  return [
    changed.length > 0
      ? table(
          ["", "before", "after"],
          changed.map(([name, old, now]) => [name, code(apart(old, now)), element("mark", {}, code(apart(now, old)))]),
        )
      : element("p", { class: "dim" }, "No state change."),
    same.length > 0 &&
      element(
        "details",
        { open: changed.length === 0 },
        element("summary", {}, `${same.length} unchanged`),
        table(
          undefined,
          same.map(([name, , now]) => [name, code(now)]),
        ),
      ),
  ];
}

/** `select` is called with a link's target: { handler } or { message }. */
export class Details {
  constructor(panel, run, select) {
    this.panel = panel;
    this.run = run;
    this.select = select;
  }

  show(selected) {
    const made =
      selected.handler !== undefined
        ? this.#handler(selected.handler)
        : selected.message !== undefined
          ? this.#message(selected.message)
          : [element("p", { class: "dim" }, "Select an event or a message to see its details and its cause.")];
    const hadFocus = this.panel.contains(document.activeElement);
    this.panel.replaceChildren(...made.flat(Infinity).filter(Boolean));
    if (hadFocus) this.panel.querySelector("button")?.focus({ preventScroll: true });
  }

  #link(selected, ...text) {
    return element("button", { type: "button", class: "link", onclick: () => this.select(selected) }, ...text);
  }

  #toHandler(h) {
    const { timeline } = this.run;
    return this.#link(
      { handler: h },
      `${timeline.nameOf(h)} on ${timeline.nodes[timeline.node[h]]}, ${at(timeline.at[h])}`,
    );
  }

  #toMessage(m) {
    const { timeline } = this.run;
    const handler = timeline.handledBy[m];
    return element(
      "li",
      {},
      this.#link(
        handler >= 0 ? { handler } : { message: m },
        `${timeline.messageName(m)} to ${timeline.nodes[timeline.to[m]]}`,
      ),
      `, ${fateOf(timeline, m)}`,
    );
  }

  #handler(h) {
    const { timeline } = this.run;
    const m = timeline.message[h];
    const kind = timeline.texts[timeline.kind[h]];
    const cause = timeline.cause[h];
    const logs = logsAfter(this.run, timeline.event[h], timeline.at[h]);
    const sent = [...timeline.messagesOf(h)];
    const line = this.run.why.story.find(({ event, message }) => event === timeline.event[h] && !message?.lost);
    // The run may have ended while these messages were waiting for the disk.
    const held =
      sent.length > 0 || !line ? [] : [...line.sent, ...line.notes].filter((text) => /^sends .* to /.test(text));
    const later = [...timeline.effectsOf(h)].filter(
      (e) => timeline.message[e] < 0 || timeline.sender[timeline.message[e]] !== h,
    );
    return [
      element(
        "h3",
        {},
        timeline.nameOf(h),
        element("span", { class: "dim" }, ` on ${timeline.nodes[timeline.node[h]]}`),
      ),
      element(
        "p",
        {},
        `${at(timeline.at[h], 1e-9)}, event ${count(timeline.event[h])}. `,
        m >= 0
          ? `A message from ${timeline.nodes[timeline.from[m]]}, ${fateOf(timeline, m)}.`
          : ({ timer: "A timer fired.", boot: "The node started." }[kind] ?? `Kind: ${kind}.`),
      ),
      line?.suspect && element("p", { class: "suspect-note" }, "This is the step that most likely went wrong."),
      cause >= 0 ? element("p", {}, "Caused by ", this.#toHandler(cause)) : this.#without(h),
      line && line.excerpt !== line.content && element("p", {}, element("code", {}, line.excerpt)),
      fieldsTable(timeline.textOf(h)),
      this.#state(h),
      logs && [element("h4", {}, "Logs after this event"), logs],
      sent.length + later.length + held.length > 0 && element("h4", {}, "Effects"),
      element(
        "ul",
        {},
        sent.map((message) => this.#toMessage(message)),
        held.map((text) => element("li", {}, `After its next fsync, it ${text}`)),
        later.map((effect) => element("li", {}, this.#toHandler(effect))),
      ),
    ];
  }

  /** Clients do not expose their state. */
  #state(h) {
    const { timeline } = this.run;
    const states = timeline.statesOf(h);
    if (!states.before && !states.after) return undefined;
    return [element("h4", {}, `State of ${timeline.nodes[timeline.node[h]]}`), stateTable(states)];
  }

  /** For an event without a direct cause: a fault ended, or a repeatedly postponed timer expired. */
  #without(h) {
    const { timeline, faults } = this.run;
    const ended = faults.findLast((f) => f.on.includes(timeline.node[h]) && f.until === timeline.at[h]);
    const change = timeline.changeBefore(h);
    return [
      ended && element("p", {}, `After the ${ended.name} at ${at(ended.from)}.`),
      change >= 0 && element("p", {}, "Last state change: ", this.#toHandler(change)),
    ];
  }

  #message(m) {
    const { timeline } = this.run;
    const sender = timeline.sender[m];
    const [from, to] = [timeline.nodes[timeline.from[m]], timeline.nodes[timeline.to[m]]];
    return [
      element("h3", {}, timeline.messageName(m), element("span", { class: "dim" }, ` from ${from} to ${to}`)),
      element("p", {}, `Sent at ${at(timeline.sent[m], 1e-9)}; ${fateOf(timeline, m)}.`),
      sender >= 0 && element("p", {}, "Caused by ", this.#toHandler(sender)),
      fieldsTable(timeline.texts[timeline.payload[m]]),
    ];
  }
}
