// The log lines of external programs, in simulated time and interleaved with the faults.

import { faultLabel } from "./bars.js";
import { element } from "./dom.js";
import { at, count, plural } from "./text.js";

const lineHeight = 21;
const visibleLines = 16;
const maxJumps = 200;

/** Puts the level and the message of a structured line first. Its timestamp is left out, as the row has the time. */
export function readable(line) {
  if (!line.startsWith("{")) return line;
  try {
    const { level, msg, ts: _, ...rest } = JSON.parse(line);
    // Parsing rounds large integers, such as ids, so those lines stay as they are.
    if (typeof msg !== "string" || /[:,[]\s*-?\d{16}/.test(line)) return line;
    const fields = Object.entries(rest).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    return [level, msg, ...fields].filter(Boolean).join("  ");
  } catch {
    return line;
  }
}

/** Returns lines, faults and violations in time order. A fault precedes the lines of the same instant. */
export function mergedOutput(run) {
  // A loss is dated by its first write, which is not when anything went wrong.
  const violations = run.lead?.evidence?.writes ? [] : run.violations;
  const marks = [
    ...run.faults.map((fault) => ({ at_s: fault.from, kind: "fault", text: faultLabel(fault), jumps: true })),
    ...run.faults
      .filter((fault) => fault.until > fault.from && fault.until < run.end)
      .map((fault) => ({ at_s: fault.until, kind: "fault", text: `end of ${faultLabel(fault)}` })),
    ...violations.map((v) => ({ at_s: v.at_s, kind: "violated", text: `${v.check} is violated`, jumps: true })),
  ];
  const lines = run.output.lines.map(([at_ns, lane, text]) => ({ at_s: at_ns / 1e9, lane, text: readable(text) }));
  return [...marks, ...lines].sort((a, b) => a.at_s - b.at_s);
}

/** Only the visible lines are in the document, since there may be tens of thousands. */
export class Output {
  constructor(run, startAt) {
    this.run = run;
    this.all = this.shown = mergedOutput(run);
    this.rows = element("div", { class: "rows" });
    this.sheet = element("div", {}, this.rows);
    this.box = element("div", { class: "lines", tabindex: "0", onscroll: () => this.#draw() }, this.sheet);
    this.box.style.height = `${Math.min(this.all.length + 1, visibleLines) * lineHeight}px`;
    this.lanes = [...new Set(run.output.lines.map(([, lane]) => lane))].sort((a, b) => a - b);
    this.node = element(
      "select",
      { "aria-label": "Node", onchange: () => this.#filter() },
      ["All nodes", ...this.lanes.map((lane) => run.nodes[lane])].map((name) => element("option", {}, name)),
    );
    const oninput = () => this.#filter();
    this.query = element("input", { type: "text", placeholder: "Filter", "aria-label": "Filter the lines", oninput });
    this.total = element("span", { class: "dim" });
    const jump = ({ at_s, text }) =>
      element(
        "button",
        { type: "button", class: "link", onclick: () => this.scrollTo(at_s) },
        element("span", { class: "dim" }, at(at_s, 1e-3)),
        ` ${text}`,
      );
    const jumps = this.all.filter((row) => row.jumps).slice(0, maxJumps);
    this.root = element(
      "section",
      { class: "output" },
      element("div", { class: "series-tools" }, element("h2", {}, "Node logs"), this.total, this.node, this.query),
      element(
        "div",
        { class: "beside" },
        jumps.length > 0 && element("nav", {}, element("div", { class: "jumps" }, jumps.map(jump))),
        this.box,
      ),
    );
    this.#filter();
    requestAnimationFrame(() => this.scrollTo(startAt));
  }

  scrollTo(time) {
    const row = this.shown.findIndex(({ at_s }) => at_s >= time);
    this.box.scrollTop = ((row < 0 ? this.shown.length : row) - 5) * lineHeight;
    this.#draw();
  }

  #filter() {
    const lane = this.lanes[this.node.selectedIndex - 1];
    const query = this.query.value.toLowerCase();
    const time = this.shown[Math.floor(this.box.scrollTop / lineHeight) + 5]?.at_s ?? 0;
    this.shown = this.all.filter(
      (row) => row.kind || ((lane === undefined || row.lane === lane) && row.text.toLowerCase().includes(query)),
    );
    const { total, lines } = this.run.output;
    const n = this.shown.filter((row) => !row.kind).length;
    const omitted = lines.length < total ? "; select others with --from and --until" : "";
    this.total.textContent = `${n < total ? `${count(n)} of ` : ""}${plural(total, "line")}${omitted}`;
    this.sheet.style.height = `${this.shown.length * lineHeight}px`;
    this.scrollTo(time);
  }

  #draw() {
    const first = Math.max(Math.floor(this.box.scrollTop / lineHeight) - 4, 0);
    const row = ({ at_s, kind, lane, text }) =>
      element(
        "div",
        { class: kind },
        element("span", { class: "time" }, at(at_s)),
        element("b", { style: !kind && `color: var(--series-${lane % 8})` }, this.run.nodes[lane]),
        text,
      );
    this.rows.style.top = `${first * lineHeight}px`;
    this.rows.replaceChildren(...this.shown.slice(first, first + visibleLines + 8).map(row));
  }
}
