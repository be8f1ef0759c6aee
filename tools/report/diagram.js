// The space-time diagram: one lane per node, time from left to right, and messages as arrows between lanes.

import { at } from "./text.js";
import { cut, duplicated, firstAtLeast, firstWord, lost } from "./timeline.js";
import { ticks } from "./view.js";

const axis = 26;
const mostMessages = 1500; // Above this, only search results are drawn.
const mostArrowheads = 500;
const mostLabels = 70;

export class Diagram {
  constructor(canvas, run, view) {
    this.canvas = canvas;
    this.run = run;
    this.timeline = run.timeline;
    this.view = view;
    this.selected = {};
    this.found = undefined; // Search results; everything else is dimmed.
    this.hidden = new Uint8Array(this.timeline.texts.length); // Indexed by text.
    this.only = undefined; // The handlers and messages that matter; the others are left out.
    this.chosen = run.nodes.map((_, i) => i);
    this.lanes = this.chosen; // The chosen lanes that are not empty in the view.
    this.isHeld = false; // Lanes keep their places during a drag.
    view.follow(() => this.redraw());
    new ResizeObserver(() => this.redraw()).observe(canvas.parentElement);
  }

  /** Schedules at most one redraw before the next frame. */
  redraw() {
    this.waiting ??= requestAnimationFrame(() => {
      this.waiting = undefined;
      this.draw();
    });
  }

  /** Hides the messages and timers with these names. */
  hide(names) {
    this.hidden = Uint8Array.from(this.timeline.texts, (text) => (names.has(firstWord(text)) ? 1 : 0));
    this.redraw();
  }

  showLanes(lanes) {
    this.chosen = lanes;
    this.redraw();
  }

  /** Draws on the canvas, or into another context. */
  draw(target) {
    this.drawn = this.#messagesInView();
    if (!this.isHeld) this.lanes = this.#occupiedLanes();
    this.#measure(target);
    const { context, width, height } = this;
    context.clearRect(0, 0, width, height);
    this.#drawFaults();
    this.#drawLanes();
    context.save();
    context.beginPath();
    context.rect(this.gutter, 0, width - this.gutter, height);
    context.clip();
    this.labels = [];
    this.#drawActivity();
    this.#drawRoles();
    this.#drawMessages();
    this.#drawHandlers();
    this.#drawSuspect();
    this.#drawCauses();
    this.#nameMessages();
    this.#drawViolations();
    context.restore();
    this.#drawAxis();
    this.#drawSteps();
    this.ondraw?.();
  }

  /** Marks the step that most likely went wrong. */
  #drawSuspect() {
    const { context, run } = this;
    const [x, y] = [this.x(run.suspect?.at_s), this.place[run.nodes.indexOf(run.suspect?.node)]];
    if (!(x >= this.gutter && y > 0)) return;
    context.beginPath();
    context.arc(x, y, 11, 0, 7);
    context.strokeStyle = this.colour("fail");
    context.lineWidth = 2;
    context.stroke();
    this.#label(`suspect: ${firstWord(run.suspect.what)}`, x, y + 20, this.colour("fail"), "center");
  }

  /** A search looks at all events, even if the diagram is restricted. */
  get #filter() {
    return this.found ? undefined : this.only;
  }

  #occupiedLanes() {
    const { run, timeline, view, selected } = this;
    const used = new Uint8Array(run.nodes.length);
    const overlaps = ({ from, until }) => from <= view.until && until >= view.from;
    for (const m of this.drawn.list) used[timeline.from[m]] = used[timeline.to[m]] = 1;
    const end = firstAtLeast(timeline.at, view.until);
    for (let h = firstAtLeast(timeline.at, view.from); h < end; ++h) {
      if (!this.#filter || this.#filter.handlers[h]) used[timeline.node[h]] = 1;
    }
    for (const h of timeline.causesOf(selected.handler)) {
      if (timeline.at[h] <= view.until) used[timeline.node[h]] = 1;
      if (timeline.at[h] < view.from) break;
    }
    const slices = [Math.max(Math.floor(view.from / run.slice), 0), Math.ceil(view.until / run.slice)];
    const lanes = this.chosen.filter(
      (lane) =>
        used[lane] ||
        run.troubledLanes[lane].some(overlaps) ||
        run.periods[lane].some((period) => period.rank === 0 && overlaps(period)) ||
        (this.#showsActivity() && run.activity[lane].slice(...slices).some((n) => n > 0)),
    );
    return lanes.length > 0 ? lanes : this.chosen;
  }

  #showsActivity() {
    return !this.drawn.all || (this.drawn.list.length === 0 && !this.#filter);
  }

  /** Marks the moments that the panels of logs show. */
  #drawSteps() {
    const { context } = this;
    const steps = this.run.conflict?.steps ?? [];
    context.textAlign = "center";
    context.font = `600 12px ${this.font}`;
    for (const step of steps) {
      const [x, y] = [this.x(step.at_s), this.place[this.run.nodes.indexOf(step.node)]];
      if (x < this.gutter) continue;
      context.beginPath();
      context.arc(x, y, 9.5, 0, 7);
      context.fillStyle = this.colour(step === steps.at(-1) ? "fail" : "ink");
      context.fill();
      context.fillStyle = this.colour("paper");
      context.fillText(step.letter, x, y);
    }
    context.textAlign = "left";
  }

  #measure(target) {
    const { canvas } = this;
    const lanes = this.lanes.length;
    this.step = lanes <= 4 ? 72 : lanes <= 6 ? 56 : lanes <= 10 ? 42 : lanes <= 16 ? 34 : 26;
    this.width = canvas.parentElement.clientWidth;
    this.height = axis + lanes * this.step + 4;
    const scale = devicePixelRatio;
    if (canvas.width !== Math.round(this.width * scale) || canvas.height !== Math.round(this.height * scale)) {
      canvas.width = Math.round(this.width * scale);
      canvas.height = Math.round(this.height * scale);
      canvas.style.height = `${this.height}px`;
    }
    this.context = target ?? canvas.getContext("2d");
    this.context.setTransform(scale, 0, 0, scale, 0, 0);
    const style = getComputedStyle(canvas);
    const colours = new Map(); // Cached, because a lookup is slower than drawing a line.
    this.colour = (name) => {
      if (!colours.has(name)) colours.set(name, style.getPropertyValue(`--${name}`));
      return colours.get(name);
    };
    this.font = style.fontFamily;
    this.context.font = `12px ${this.font}`;
    this.context.textBaseline = "middle";
    this.gutter = 14 + Math.max(...this.lanes.map((l) => this.context.measureText(this.#nameOf(l)).width));
    this.place = new Float64Array(this.run.nodes.length).fill(Number.NaN); // The y coordinate of each lane.
    for (const [i, lane] of this.lanes.entries()) this.place[lane] = axis + (i + 0.5) * this.step;
  }

  x(time) {
    return this.gutter + ((time - this.view.from) / this.view.length) * (this.width - this.gutter - 8);
  }

  timeAt(x) {
    return this.view.from + ((x - this.gutter) / (this.width - this.gutter - 8)) * this.view.length;
  }

  /** Draws a label unless it would overlap another. */
  #label(text, x, y, colour, align = "left") {
    const { context } = this;
    const width = context.measureText(text).width;
    const left = align === "center" ? Math.max(Math.min(x - width / 2, this.width - width - 2), this.gutter) : x;
    if (x > this.width) return;
    const box = [left - 3, y - 6, left + width + 3, y + 6];
    const taken = this.labels.some((b) => box[0] < b[2] && b[0] < box[2] && box[1] < b[3] && b[1] < box[3]);
    if (taken) return;
    this.labels.push(box);
    context.lineJoin = "round";
    context.lineWidth = 3;
    context.strokeStyle = this.colour("paper");
    context.fillStyle = colour;
    context.strokeText(text, left, y);
    context.fillText(text, left, y);
  }

  #drawAxis() {
    const { context, view } = this;
    const { step, list } = ticks(view.from, view.until, (this.width - this.gutter) / 90);
    context.fillStyle = this.colour("dim");
    context.textAlign = "center";
    for (const time of list) {
      const x = this.x(time);
      context.fillRect(x, axis - 6, 1, 4);
      const text = at(time, step);
      const half = context.measureText(text).width / 2;
      if (x - half > this.gutter - 10 && x + half < this.width) context.fillText(text, x, 10);
    }
    context.textAlign = "left";
    // Mark the periods in which every message was recorded.
    context.fillStyle = this.colour("dim");
    for (const s of this.timeline.stretches) {
      const left = Math.max(this.x(s.from), this.gutter);
      const right = Math.min(this.x(s.until), this.width);
      if (right > left || (right === left && left > this.gutter)) {
        context.fillRect(left, axis - 2, Math.max(right - left, 1.5), 2);
      }
    }
  }

  #nameOf(lane) {
    const group = this.run.groups[lane];
    const name = this.run.nodes[lane];
    return name + (group && !name.startsWith(group) && this.width > 600 ? ` ${group}` : "");
  }

  #drawLanes() {
    const { context } = this;
    for (const lane of this.lanes) {
      const y = this.place[lane];
      context.fillStyle = this.colour("ink");
      context.fillText(this.#nameOf(lane), 2, y);
      context.fillStyle = this.colour("line");
      context.fillRect(this.gutter, y - 0.5, this.width, 1);
    }
  }

  #drawFaults() {
    const { context, view } = this;
    for (const lane of this.lanes) {
      const top = this.place[lane] - this.step / 2 + 1;
      for (const { from, until } of this.run.troubledLanes[lane]) {
        if (until < view.from || from > view.until) continue;
        const left = Math.max(this.x(from), this.gutter);
        const width = Math.max(Math.min(this.x(until), this.width) - left, 2);
        context.fillStyle = this.colour("fault");
        context.fillRect(left, top, width, this.step - 2);
        context.fillStyle = this.colour("fault-edge");
        context.fillRect(left, top + this.step - 4, width, 2);
      }
    }
  }

  /** Draws each role as a thick, coloured, labelled line, with a gap while the node is down. */
  #drawRoles() {
    const { context, view } = this;
    for (const lane of this.lanes) {
      const y = this.place[lane];
      for (const role of this.run.periods[lane]) {
        if (role.until <= view.from || role.from >= view.until) continue;
        const left = Math.max(this.x(role.from), this.gutter);
        const right = Math.min(this.x(role.until), this.width);
        if (role.name === "down") {
          context.fillStyle = this.colour("paper");
          context.fillRect(left, y - 3, Math.max(right - left, 1), 6);
          context.fillStyle = this.colour("dim");
          for (let x = left; x < right; x += 6) context.fillRect(x, y - 0.5, 2, 1);
        } else if (role.rank >= 0) {
          context.fillStyle = this.colour(`role-${Math.min(role.rank, 4)}`);
          context.fillRect(left, y - 2.5, Math.max(right - left, 1), 5);
        }
        const text = role.term > 0 ? `${role.name} ${role.term}` : role.name;
        const isNamedByFault = role.name === "down" && this.run.faults.some(({ from }) => from === role.from);
        if (text && !isNamedByFault && right - left > context.measureText(text).width + 8) {
          this.#label(text, left + 4, y - 16, this.colour(role.name === "down" ? "dim" : "ink"));
        }
      }
    }
    for (const fault of this.run.faults) {
      const left = Math.max(this.x(fault.from), this.gutter);
      const room = Math.min(this.x(fault.until), this.width) - left;
      if (fault.from > view.until || room < context.measureText(fault.name).width + 6) continue;
      for (const lane of fault.on) {
        if (Number.isNaN(this.place[lane])) continue;
        this.#label(fault.name, left + 4, this.place[lane] + this.step / 2 - 8, this.colour("fault-ink"));
      }
    }
  }

  /** Draws each node's activity where messages are too many to draw or were not recorded. */
  #drawActivity() {
    if (!this.#showsActivity()) return;
    const { context, view, run } = this;
    const most = run.mostActive;
    context.fillStyle = this.colour("activity");
    const first = Math.max(0, Math.floor(view.from / run.slice));
    for (const lane of this.lanes) {
      const counts = run.activity[lane];
      for (let i = first; i < counts.length && i * run.slice < view.until; ++i) {
        const height = Math.sqrt(counts[i] / most) * (this.step / 2 - 5); // Keeps low client activity visible.
        const left = this.x(i * run.slice);
        context.fillRect(left, this.place[lane] - height, this.x((i + 1) * run.slice) - left - 0.5, height);
      }
    }
  }

  #isShown(m, chosen) {
    const { timeline, hidden } = this;
    const matters = !this.#filter || this.#filter.messages[m] || m === this.selected.message;
    return matters && chosen.has(timeline.from[m]) && chosen.has(timeline.to[m]) && !hidden[timeline.payload[m]];
  }

  /** Returns the messages that overlap the view, or only the marked ones if there are too many. */
  #messagesInView() {
    const { timeline, view, found } = this;
    const first = firstAtLeast(timeline.latest, view.from);
    const end = firstAtLeast(timeline.sent, view.until);
    const list = [];
    const chosen = new Set(this.chosen);
    for (let m = first; m < end; ++m) {
      const arrived = timeline.arrived[m];
      if (arrived < view.from || (Number.isNaN(arrived) && timeline.sent[m] < view.from) || !this.#isShown(m, chosen))
        continue;
      list.push(m);
    }
    if (list.length <= mostMessages) return { list, all: true };
    const wanted = found ? list.filter((m) => found.messages[m]) : [];
    return { list: wanted.length <= mostMessages ? wanted : [], all: false };
  }

  /** Returns an arrow's end. A message that never arrived stops two thirds of the way. */
  arrow(m) {
    const { timeline, place } = this;
    const [y1, y2] = [place[timeline.from[m]], place[timeline.to[m]]];
    const x1 = this.x(timeline.sent[m]);
    const arrived = timeline.arrived[m];
    if (!Number.isNaN(arrived)) return [x1, y1, this.x(arrived), y2];
    const share = timeline.fate[m] & (lost | cut) ? 0.6 : 0.9;
    return [x1, y1, x1 + Math.min(this.usualDelay(), 60) * share, y1 + (y2 - y1) * share];
  }

  usualDelay() {
    return (this.run.usualDelay / this.view.length) * (this.width - this.gutter - 8);
  }

  #drawMessages() {
    const { context, timeline, found } = this;
    const { list } = this.drawn;
    const away = this.selected.handler !== undefined && !found && !this.only ? 0.5 : 1; // Dim, so that the causes stand out.
    const heads = list.length <= mostArrowheads;
    const alpha = Math.min(0.85, Math.max(0.15, 150 / list.length));
    const groups = [
      [this.colour("message"), alpha, (m) => timeline.fate[m] === 0],
      [this.colour("twice"), Math.max(alpha, 0.5), (m) => timeline.fate[m] === duplicated],
      [this.colour("lost"), Math.max(alpha, 0.4), (m) => timeline.fate[m] & (lost | cut)],
    ];
    for (const [colour, strength, belongs] of groups) {
      for (const stands of found ? [false, true] : [true]) {
        context.beginPath();
        for (const m of list) {
          if (!belongs(m) || (found && Boolean(found.messages[m]) !== stands)) continue;
          const ends = this.arrow(m);
          context.moveTo(ends[0], ends[1]);
          context.lineTo(ends[2], ends[3]);
          if (heads) drawHead(context, ends, timeline.fate[m]);
        }
        context.strokeStyle = colour;
        context.globalAlpha = stands ? (found ? 1 : strength * away) : 0.12;
        context.lineWidth = stands && (found || this.only) ? 1.6 : 1;
        context.stroke();
      }
    }
    context.globalAlpha = 1;
  }

  /** Returns a point near the middle of an arrow that is clear of the lanes. */
  #middle([x1, y1, x2, y2]) {
    if (y1 === y2) return [(x1 + x2) / 2, y1 - 11];
    const between = axis + Math.round(((y1 + y2) / 2 - axis) / this.step) * this.step;
    return [x1 + ((between - y1) / (y2 - y1)) * (x2 - x1), between];
  }

  #nameMessages() {
    const { timeline, found } = this;
    const { list } = this.drawn;
    if (list.length > mostLabels) return;
    for (const m of list) {
      if (found && !found.messages[m]) continue;
      this.#label(timeline.messageName(m), ...this.#middle(this.arrow(m)), this.colour("dim"), "center");
    }
  }

  #drawHandlers() {
    const { context, timeline, view, found } = this;
    const first = firstAtLeast(timeline.at, view.from);
    const end = firstAtLeast(timeline.at, view.until);
    const only = this.#filter;
    if (!only && end - first > this.width / 2.5) return; // The marks would hide the lanes.
    for (let h = first; h < end; ++h) {
      const y = this.place[timeline.node[h]];
      if (Number.isNaN(y) || this.hidden[timeline.text[h]] || (only && !only.handlers[h])) continue;
      context.beginPath();
      context.arc(this.x(timeline.at[h]), y, 3, 0, 7);
      context.globalAlpha = found && !found.handlers[h] ? 0.2 : 1;
      context.fillStyle = this.colour(timeline.message[h] >= 0 ? "ink" : "paper");
      context.strokeStyle = this.colour("ink");
      context.lineWidth = 1;
      context.fill();
      context.stroke();
    }
    context.globalAlpha = 1;
  }

  /** Highlights the selected event and its causes. */
  #drawCauses() {
    const { context, timeline, selected } = this;
    context.strokeStyle = this.colour("accent");
    context.lineWidth = 2.5;
    if (selected.message !== undefined) {
      const ends = this.arrow(selected.message);
      context.beginPath();
      context.moveTo(ends[0], ends[1]);
      context.lineTo(ends[2], ends[3]);
      drawHead(context, ends, timeline.fate[selected.message]);
      context.stroke();
    }
    if (selected.handler === undefined) return;
    const places = [];
    for (const h of timeline.causesOf(selected.handler)) {
      places.push({ h, x: this.x(timeline.at[h]), y: this.place[timeline.node[h]] });
      if (places.at(-1).x < this.gutter) break;
    }
    context.beginPath();
    context.arc(places[0].x, places[0].y, 7, 0, 7);
    for (let i = 1; i < places.length; ++i) {
      const [to, from] = [places[i - 1], places[i]];
      context.moveTo(from.x, from.y);
      context.lineTo(to.x, to.y);
      if (from.y !== to.y) drawHead(context, [from.x, from.y, to.x, to.y], 0);
    }
    context.stroke();
    for (let i = 1; i < places.length; ++i) {
      const [to, from] = [places[i - 1], places[i]];
      const middle = this.#middle([from.x, from.y, to.x, to.y]);
      if (from.x > this.gutter) this.#label(timeline.nameOf(to.h), ...middle, this.colour("accent"), "center");
    }
  }

  #drawViolations() {
    const { context } = this;
    for (const v of this.run.violations) {
      const x = this.x(v.at_s);
      context.fillStyle = this.colour("fail");
      context.fillRect(x - 0.75, axis, 1.5, this.height);
      context.beginPath();
      context.moveTo(x - 6, axis - 8);
      context.lineTo(x + 6, axis - 8);
      context.lineTo(x, axis + 1);
      context.fill();
    }
  }

  /** Returns the handler or message nearest to a point on the canvas, if any. */
  near(x, y) {
    const { timeline } = this;
    const reach = 12;
    let best = { distance: reach };
    const first = firstAtLeast(timeline.at, this.timeAt(x - reach));
    for (let h = first; h < timeline.at.length && this.x(timeline.at[h]) <= x + reach; ++h) {
      if (this.#filter && !this.#filter.handlers[h]) continue;
      const distance = Math.hypot(this.x(timeline.at[h]) - x, this.place[timeline.node[h]] - y);
      if (distance < best.distance) best = { distance, handler: h };
    }
    if (best.handler !== undefined) return best;
    for (const m of this.drawn.list) {
      const distance = distanceTo(this.arrow(m), x, y) + 4;
      if (distance < best.distance) best = { distance, message: m };
    }
    return best;
  }
}

/** Draws an arrowhead: doubled for a duplicate, a cross for a lost message, and a bar for one that was cut off. */
function drawHead(context, [x1, y1, x2, y2], fate) {
  const length = Math.hypot(x2 - x1, y2 - y1) || 1;
  const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
  const stroke = (along1, across1, along2, across2) => {
    context.moveTo(x2 + dx * along1 - dy * across1, y2 + dy * along1 + dx * across1);
    context.lineTo(x2 + dx * along2 - dy * across2, y2 + dy * along2 + dx * across2);
  };
  if (fate & lost) {
    stroke(-4, -4, 4, 4);
    stroke(-4, 4, 4, -4);
  } else if (fate & cut) {
    stroke(0, -5, 0, 5);
  } else {
    for (const back of fate & duplicated ? [3, 8] : [3]) {
      stroke(-back - 6, -3, -back, 0);
      stroke(-back - 6, 3, -back, 0);
    }
  }
}

function distanceTo([x1, y1, x2, y2], x, y) {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const share = ((x - x1) * dx + (y - y1) * dy) / (dx * dx + dy * dy || 1);
  const t = Math.min(Math.max(share, 0), 1);
  return Math.hypot(x1 + t * dx - x, y1 + t * dy - y);
}
