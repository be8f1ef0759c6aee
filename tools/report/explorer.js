// The interactive view of a run: the diagram and the details of the selection.

import { controls } from "./controls.js";
import { Details, messageInWords } from "./details.js";
import { Diagram } from "./diagram.js";
import { command, element } from "./dom.js";
import { follow } from "./gestures.js";
import { lostMessage, relevant } from "./relevance.js";
import { saveLinks } from "./save.js";
import { find } from "./search.js";
import { SvgContext } from "./svg_context.js";
import { vectorDrawings } from "./svg_file.js";
import { count, plural } from "./text.js";
import { eventsInView, firstAtLeast } from "./timeline.js";
import { View } from "./view.js";

const keys = [
  ["← →", "cause / effect"],
  ["↑ ↓", "previous / next event on this node"],
  ["j k", "next / previous step of the causal trace"],
  [", .", "previous / next event"],
  ["n p", "next / previous violation"],
  ["+ −", "zoom"],
  ["a d", "pan"],
  ["0", "whole run"],
  ["/", "search for events that match all words, such as #423, 1.45s or a changed field"],
];

export class Explorer {
  /** Of several runs on a page, the keys go to the one that was opened or used last. */
  static #active;

  /** Renders into `root`, which must be in the document, and is a part of `report`. */
  constructor(root, run, report) {
    this.run = run;
    this.timeline = run.timeline;
    this.view = new View(0, run.end);
    this.violation = -1;
    this.walked = []; // The path taken while following causes.
    const canvas = element("canvas", {
      tabindex: "0",
      role: "application",
      "aria-label": `Space-time diagram of ${plural(run.nodes.length, "node")}. Use the arrow keys to follow causes and effects.`,
    });
    const panel = element("aside", { "aria-live": "polite", "aria-label": "Selected event" });
    const drawing = element("div", { class: "drawing" }, canvas);
    const tools = element("div");
    this.gap = element("div", { class: "gap", hidden: true });
    root.replaceChildren(
      tools,
      element("div", { class: "diagram" }, element("div", {}, drawing, this.gap), panel, legend(run)),
    );
    this.root = root;
    this.canvas = canvas;
    this.diagram = new Diagram(canvas, run, this.view);
    this.diagram.chosen = firstLanes(run);
    this.relevant = relevant(run);
    this.diagram.only = run.lead?.kind === "liveness" ? undefined : this.relevant;
    this.details = new Details(panel, run, (selected) => this.select(selected, true));
    tools.append(
      controls(run, this.view, this.diagram, {
        search: (query) => this.search(query),
        step: (by) => this.stepResults(by),
        restrict: this.relevant && ((only) => this.restrict(only)),
      }),
    );
    this.view.follow(() => this.tellGap());
    const tip = element("div", { class: "tip", hidden: true });
    drawing.append(tip);
    follow(canvas, this.diagram, this.view, {
      select: (near) => this.select(near, false),
      hover: (near, x, y) => this.#name(tip, near, x, y),
    });
    Explorer.#active = this;
    for (const type of ["pointerdown", "focusin"]) report.addEventListener(type, () => (Explorer.#active = this));
    addEventListener("keydown", (event) => Explorer.#active === this && this.#key(event));
    this.#showMoment(drawing);
    vectorDrawings.set(canvas, () => {
      const context = new SvgContext(this.diagram.width, this.diagram.height);
      this.diagram.draw(context);
      this.diagram.draw();
      return context.root;
    });
    tools.firstChild.append(saveLinks(drawing, "diagram", () => eventsInView(this.timeline, this.view)));
    // Redraw immediately, because printing does not wait for the next frame.
    for (const media of ["print", "(prefers-color-scheme: dark)"]) {
      matchMedia(media).addEventListener("change", () => this.diagram.draw());
    }
    this.details.show({});
    this.view.showAll();
    this.showViolation(run.violations.indexOf(run.violation), false);
    const span = this.diagram.only ? run.violation.at_s - this.relevant.from : 0;
    if (span > 3 * run.usualDelay) this.view.show(this.relevant.from - span * 0.08, run.violation.at_s + span * 0.04);
    else if (run.lead?.kind === "liveness") this.view.showAll();
    const suspect = run.timeline.event.indexOf(run.suspect?.event);
    // If no handler has revealed the violation, the last one before it is unrelated.
    if (suspect >= 0 && !run.timeline.event.includes(run.violation.event)) {
      this.select({ handler: suspect }, false);
      this.view.seek({ time: run.violation.at_s });
    }
    if (run.violation) return;
    // A run without a violation opens in the middle of a fault or of its load, as far as that is recorded.
    const load = Math.min(run.clients_stop_s, run.end);
    const period = run.has_window ? this.timeline.stretches[0] : run.faults.find((fault) => fault.from > load / 20);
    const { from = 0, until = load } = period ?? {};
    const stretch = this.timeline.stretches.findLast((s) => s.from <= (from + until) / 2);
    const isNear = stretch && stretch.until > from;
    this.view.seek({ time: Math.min((from + until) / 2, isNear ? stretch.until - run.usualDelay : until) });
  }

  /** A separate element marks the moment, so that playing does not redraw the diagram. */
  #showMoment(drawing) {
    const line = drawing.appendChild(element("div", { class: "moment" }));
    const place = () => {
      const x = this.diagram.x(this.view.moment.time);
      line.hidden = !(x >= this.diagram.gutter && x <= this.diagram.width) || this.view.moment.event !== undefined;
      line.style.left = `${x}px`;
    };
    this.diagram.ondraw = place;
    this.view.followMoment(place);
  }

  /** Selects the next or the previous event that the diagram does not hide. */
  step(by) {
    const { timeline, view } = this;
    const last = timeline.handlerAt(view.moment.time, view.moment.event);
    let handler = by < 0 && timeline.event[last] !== view.moment.event ? last : last + by;
    while (this.diagram.hidden[timeline.text[handler]]) handler += by;
    if (handler in timeline.event) this.select({ handler }, true);
  }

  /** Restricts the diagram to the messages that matter for the violation, or shows all. */
  restrict(only) {
    this.diagram.only = only ? this.relevant : undefined;
    for (const box of this.root.querySelectorAll(".restrict input")) box.checked = only;
    this.diagram.redraw();
  }

  /** Selects a handler or a message. If `moves` is set, scrolls it into view. */
  select(selected, moves, walked = []) {
    const { timeline, view } = this;
    this.walked = walked;
    this.diagram.selected = selected;
    this.details.show(selected);
    const time = selected.handler !== undefined ? timeline.at[selected.handler] : timeline.sent[selected.message];
    const margin = view.length * 0.1;
    if (moves && !(time > view.from + margin && time < view.until - margin)) {
      view.show(time - view.length / 2, time + view.length / 2);
    }
    if (time !== undefined) view.seek({ time, event: timeline.event[selected.handler] });
    const lane = timeline.node[selected.handler];
    if (lane !== undefined && !this.diagram.chosen.includes(lane)) {
      this.diagram.showLanes([...this.diagram.chosen, lane].sort((a, b) => a - b));
    }
    this.diagram.redraw();
  }

  #name(tip, { handler, message }, x, y) {
    tip.hidden = handler === undefined && message === undefined;
    this.canvas.style.cursor = tip.hidden ? "" : "pointer";
    if (tip.hidden) return;
    tip.textContent = handler === undefined ? messageInWords(this.timeline, message) : this.timeline.textOf(handler);
    const left = Math.min(x + 14, this.diagram.width - Math.min(tip.offsetWidth, this.diagram.width));
    tip.style.transform = `translate(${left}px, ${y + 16}px)`;
  }

  /** Centres on a handler, zoomed in far enough to distinguish its most recent causes. */
  focusOn(handler) {
    const { timeline } = this;
    const chain = timeline.causesOf(handler).slice(0, 6);
    const first = chain.length > 1 ? chain.at(-1) : Math.max(timeline.changeBefore(handler), 0);
    const back = timeline.at[handler] - timeline.at[first];
    const reach = Math.max(back * 1.15, this.run.usualDelay * 3, 1e-6);
    this.view.show(timeline.at[handler] - reach, timeline.at[handler] + reach);
    this.select({ handler }, true);
  }

  showViolation(i, moves = true) {
    const violation = this.run.violations[i];
    if (!violation) return;
    this.violation = i;
    const handler = this.timeline.handlerAt(violation.at_s, violation.event, violation.nodes);
    if (handler >= 0) this.focusOn(handler);
    // Some violations are detected outside any handler, such as at the end of a run.
    const since = handler >= 0 ? violation.at_s - this.timeline.at[handler] : this.view.length / 2;
    if (since > this.view.length / 4) this.view.show(violation.at_s - since * 1.2, violation.at_s + since * 1.2);
    if (since > 0) this.view.seek({ time: violation.at_s });
    if (moves) this.#toDiagram();
  }

  /** Steps to the next or previous line of the causal trace. */
  #tell(by) {
    const lines = this.run.why.story;
    if (lines.length === 0) return;
    const { time, event } = this.view.moment;
    const distance = (line) => (event === undefined ? line.at_s - time : line.event - event);
    const beyond = by > 0 ? lines.find((line) => distance(line) > 0) : lines.findLast((line) => distance(line) < 0);
    // Several lines can have one event, so the last one shown counts while the moment has not moved.
    const line = this.told?.moment === this.view.moment ? lines[lines.indexOf(this.told.line) + by] : beyond;
    this.showEvent(line ?? lines.at(by > 0 ? -1 : 0));
  }

  /** Shows a line of the causal trace. */
  showEvent(line) {
    const { event, at_s, node } = line;
    const handler = this.timeline.handlerAt(at_s, event, node ? [node] : []);
    const message = line.message?.lost ? lostMessage(this.timeline, line.message) : -1;
    if (handler >= 0 && this.timeline.covers(at_s, at_s)) this.focusOn(handler);
    else this.view.show(at_s - this.run.usualDelay * 10, at_s + this.run.usualDelay * 10);
    if (message >= 0) this.select({ message }, true);
    else if (this.timeline.event[handler] !== event) this.view.seek({ time: at_s, event });
    this.told = this.run.why.story.includes(line) ? { line, moment: this.view.moment } : undefined;
    this.#toDiagram();
  }

  /** Shows what a node did at the time of an operation or a fault. */
  showMoment({ at_s, client }) {
    const { timeline } = this;
    this.restrict(false);
    const lane = timeline.nodes.indexOf(client);
    let h = firstAtLeast(timeline.at, at_s);
    while (h < timeline.at.length && timeline.node[h] !== lane && timeline.at[h] - at_s < 1) ++h;
    if (timeline.covers(at_s, at_s) && timeline.node[h] === lane) this.focusOn(h);
    else this.view.show(at_s - this.run.usualDelay * 10, at_s + this.run.usualDelay * 10);
    if (timeline.at[h] !== at_s) this.view.seek({ time: at_s });
    this.#toDiagram();
  }

  #toDiagram() {
    this.canvas.focus({ preventScroll: true });
    this.canvas.scrollIntoView({ block: "nearest" });
  }

  /** Returns the number of matching events, or nothing if the search is empty. */
  search(query) {
    this.diagram.found = query.trim() ? find(this.timeline, query) : undefined;
    this.diagram.redraw();
    this.result = -1;
    return this.diagram.found?.list.length;
  }

  /** Steps to the next match from the current view, or back to the previous one. */
  stepResults(by) {
    const list = this.diagram.found?.list;
    if (!list?.length) return;
    if (this.result < 0) this.result = list.findIndex(({ time }) => time >= this.view.from) - (by > 0 ? 1 : 0);
    this.result = Math.min(Math.max(this.result + by, 0), list.length - 1);
    const { handler, message } = list[this.result];
    this.select(handler === undefined ? { message } : { handler }, true);
  }

  /** Shows a notice if the view covers messages that the report does not contain. */
  tellGap() {
    const { run, view, timeline } = this;
    const near = view.length < run.end / 20;
    const missing = near && !timeline.stretches.some((s) => s.from < view.until && s.until > view.from);
    this.gap.hidden = !missing;
    if (!missing) return;
    const [from, until] = [view.from, view.until].map((t) => `${Number(t.toFixed(6))}s`);
    this.gap.replaceChildren(
      element("p", {}, `This report omits the messages from ${from} to ${until}. To see them, run:`),
      command(`${run.command} --report report.html --from ${from} --until ${until}`),
    );
  }

  /** Steps back to the cause, or forward along the path taken or to the first effect. */
  #walk(back) {
    const { timeline } = this;
    const { handler, message } = this.diagram.selected;
    if (handler === undefined) {
      if (message !== undefined && timeline.sender[message] >= 0 && back)
        this.select({ handler: timeline.sender[message] }, true);
      return;
    }
    if (back) {
      const cause = timeline.leadingTo(handler);
      if (cause < 0) return;
      this.select({ handler: cause }, true, [...this.walked, handler]);
    } else {
      const next = this.walked.at(-1) ?? timeline.effectsOf(handler)[0];
      if (next !== undefined) this.select({ handler: next }, true, this.walked.slice(0, -1));
    }
  }

  #beside(list) {
    const { handler } = this.diagram.selected;
    if (handler === undefined || list[handler] < 0) return;
    this.select({ handler: list[handler] }, true);
  }

  #key(event) {
    if (event.target.matches("input, select, textarea") || event.ctrlKey || event.metaKey || event.altKey) return;
    const onDiagram = event.target === this.canvas;
    const { timeline, view, run } = this;
    const actions = {
      n: () => this.showViolation(Math.min(this.violation + 1, run.violations.length - 1)),
      p: () => this.showViolation(Math.max(this.violation - 1, 0)),
      j: () => this.#tell(1),
      k: () => this.#tell(-1),
      ".": () => this.step(1),
      ",": () => this.step(-1),
      "/": () => this.root.querySelector("input[type=search]").focus(),
      "+": () => view.zoom(0.5),
      "=": () => view.zoom(0.5),
      "-": () => view.zoom(2),
      0: () => view.showAll(),
      a: () => view.move(-0.25),
      d: () => view.move(0.25),
      ...(onDiagram && {
        ArrowLeft: () => this.#walk(true),
        ArrowRight: () => this.#walk(false),
        ArrowUp: () => this.#beside(timeline.previous),
        ArrowDown: () => this.#beside(timeline.next),
        Escape: () => this.select({}, false),
      }),
    };
    const action = actions[event.key];
    if (!action) return;
    event.preventDefault();
    action();
  }
}

/** All lanes, or in a large run only those involved in violations and faults. */
function firstLanes(run) {
  const all = run.nodes.map((_, i) => i);
  if (all.length <= 16) return all;
  const named = [
    ...run.violations.flatMap((v) => v.nodes.map((n) => run.nodes.indexOf(n))),
    ...run.faults.flatMap((f) => f.on),
    ...all,
  ];
  return [...new Set(named.filter((lane) => lane >= 0))].slice(0, 16).sort((a, b) => a - b);
}

function legend(run) {
  const key = (kind, text) => element("span", { class: `mark ${kind}` }, text);
  const held = new Set(run.periods.flat().map(({ name }) => name));
  const known = run.timeline.stretches.reduce((sum, s) => sum + s.last - s.first + 1, 0);
  return element(
    "div",
    { class: "legend" },
    element(
      "p",
      {},
      run.roles.map((role, i) => held.has(role) && key(`role-${Math.min(i, 4)}`, role)),
      key("fault", "fault"),
      key("message", "message"),
      key("lost", "✕ lost, | blocked"),
      key("twice", "» duplicated"),
      key("violated", "violation"),
    ),
    element(
      "p",
      { class: "keys" },
      keys.map(([key, does]) => element("span", {}, element("kbd", {}, key), ` ${does}`)),
      element("span", {}, "Drag to pan; Ctrl+scroll to zoom. Lanes that are empty in this view are hidden."),
    ),
    known < run.events &&
      element(
        "p",
        {},
        `This report has messages and states for ${count(known)} of ${plural(run.events, "event")} on its nodes: those ${run.has_window ? "that --from and --until select" : "near violations, faults, and slow or failed operations"}. A line under the time axis marks them.`,
      ),
    !run.repeats &&
      element(
        "p",
        {},
        "The run did not replay exactly, so the messages and states come from another run with the same seed.",
      ),
    run.nodes.length < run.all_nodes &&
      element(
        "p",
        {},
        `Showing ${run.nodes.length} of ${count(run.all_nodes)} nodes and the messages between them. Use --nodes n1,n2 to select others.`,
      ),
  );
}
