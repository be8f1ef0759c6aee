// Small charts in which every mark is a seed that can be selected with the pointer or the arrow keys. They use SVG,
// because a canvas has no selectable elements and prints at a low resolution.
//
//   const plot = new Plot("Latency", { values: [3, 7], show: String }, { values: [0, 9], show: String }, pick);
//   plot.dot(3, 4.5, 0, seed);

import { element, svg } from "./dom.js";
import { savable } from "./save.js";

const plotWidth = 400;
const dashes = ["none", "7 3", "2 3", "9 3 2 3", "4 4"];
const shapes = ["M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0", "M-3-3h6v6h-6z", "M0-4l4 7h-8z", "M0-4l4 4l-4 4l-4-4z"];

/** Each series has a colour, a dash pattern and a shape, any of which distinguishes it from its neighbours. */
const tint = (style) => `color: var(--series-${style % 8})`;
const strokeOf = (style, points, kind) =>
  svg("polyline", {
    class: kind,
    points,
    style: tint(style),
    "stroke-dasharray": kind === "median" ? dashes[style % dashes.length] : "none",
  });
const dotOf = (style, x, y) =>
  svg("path", {
    class: "dot",
    d: shapes[style % shapes.length],
    transform: `translate(${x} ${y})`,
    style: tint(style),
  });

export function sample(style) {
  const marks = [strokeOf(style, "0,6 36,6", "median"), dotOf(style, 18, 6)];
  return svg("svg", { class: "sample", width: 36, height: 12, "aria-hidden": true, "data-style": style }, ...marks);
}

/** Returns round tick values that enclose the data. */
export function roundTicks(values, log = false) {
  const known = values.filter((v) => Number.isFinite(v) && (!log || v > 0));
  if (known.length === 0) return log ? [1, 10] : [0, 1];
  const [low, high] = [Math.min, Math.max].map((end) => known.reduce((a, b) => end(a, b)));
  const between = (first, last) => Array.from({ length: Math.max(last - first, 1) + 1 }, (_, i) => first + i);
  if (log) return between(Math.floor(Math.log10(low)), Math.ceil(Math.log10(high))).map((n) => 10 ** n);
  const rough = (high - low || Math.abs(high) || 4) / 4;
  const step = [1, 2, 5, 10].map((n) => n * 10 ** Math.floor(Math.log10(rough))).find((s) => s >= rough);
  const first = Math.floor(low / step) - (low === high && low > 0 ? 1 : 0);
  return between(first, Math.ceil(high / step)).map((n) => Number((n * step).toPrecision(12)));
}

function scaleOf({ values, log, ticks = roundTicks(values, log), range = [ticks[0], ticks.at(-1)] }, from, to) {
  const warp = log ? (v) => Math.log(Math.max(v, range[0])) : (v) => v;
  const [low, high] = range.map(warp);
  return {
    ticks: ticks.filter((tick) => tick >= range[0] && tick <= range[1]),
    at: (v) => Number((from + ((warp(v) - low) / (high - low || 1)) * (to - from)).toFixed(1)),
  };
}

export class Plot {
  #marks = [];
  #data = [];
  #picked = -1;

  /** An axis: `show`, and `values` (with `log`) or `ticks` (with `range`). `pick` is called with a mark's seed. */
  constructor(caption, x, y, pick, { height = 210, left = 58 } = {}) {
    this.pick = pick;
    this.shown = [x.show, y.show];
    this.bottom = height - 22;
    this.x = scaleOf(x, left, plotWidth - 26);
    this.y = scaleOf(y, this.bottom, 10);
    this.svg = svg("svg", { class: "plot", viewBox: `0 0 ${plotWidth} ${height}`, tabindex: 0, role: "group" });
    this.figure = element("figure", {}, element("figcaption", {}, caption), this.svg);
    this.svg.setAttribute("aria-label", this.figure.textContent);
    savable(this.figure, this.figure.textContent, () => this.#rows());
    for (const tick of this.x.ticks) {
      this.svg.append(svg("path", { class: "grid", d: `M${this.x.at(tick)} 10V${this.bottom}` }));
      this.text(this.x.at(tick), height - 6, x.show(tick), "middle");
    }
    for (const tick of this.y.ticks) {
      this.svg.append(svg("path", { class: "grid", d: `M${left} ${this.y.at(tick)}H${plotWidth - 26}` }));
      this.text(left - 6, this.y.at(tick) + 4, y.show(tick), "end");
    }
    this.svg.addEventListener("keydown", (event) => {
      const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
      if (step && this.#marks.length > 0) this.#select((this.#picked + step + this.#marks.length) % this.#marks.length);
    });
  }

  text(x, y, words, anchor, kind = "") {
    this.svg.append(svg("text", { x, y, "text-anchor": anchor, class: kind }, words));
  }

  band(from, until) {
    const [x, right] = [from, until].map(this.x.at);
    this.svg.prepend(svg("rect", { class: "band", x, y: 10, width: Math.max(right - x, 2), height: this.bottom - 10 }));
  }

  /** `kind` is "seed", "median" or "interval". Points without a value are skipped. */
  line(points, style, kind, seed) {
    const places = points.filter(([, y]) => y != null).map(([x, y]) => `${this.x.at(x)},${this.y.at(y)}`);
    for (const [x, y] of points) this.#data.push({ style, kind, seed, x, y });
    this.#add(strokeOf(style, places.join(" "), kind), seed);
  }

  dot(x, y, style, seed) {
    this.#data.push({ style, kind: "dot", seed, x, y });
    this.#add(dotOf(style, this.x.at(x), this.y.at(y)), seed);
  }

  /** A series has its name in the figure's legend, or else in that of the page. */
  #rows() {
    const nameOf = (style) =>
      [this.figure, document]
        .map((where) => where.querySelector(`.sample[data-style="${style}"]`))
        .find(Boolean)
        ?.parentElement.textContent.trim();
    const rows = this.#data.map(({ style, kind, seed, x, y }) => [
      nameOf(style),
      kind,
      seed?.name,
      x,
      y,
      ...[x, y].map((value, i) => (value == null ? "" : this.shown[i]?.(value))),
    ]);
    return [["series", "mark", "run", "x", "y", "x_as_shown", "y_as_shown"], ...rows];
  }

  #add(mark, seed) {
    this.svg.append(mark);
    if (!seed) return;
    const place = this.#marks.push(seed) - 1;
    mark.dataset.seed = seed.name;
    mark.append(svg("title", {}, seed.name));
    mark.addEventListener("click", () => this.#select(place));
  }

  #select(place) {
    this.#picked = place;
    this.pick(this.#marks[place]);
  }
}
