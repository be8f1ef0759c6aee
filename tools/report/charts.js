// Time series for the whole run, with faults in the background and the current view highlighted. uPlot draws the axes
// and lines. Clicking or dragging moves the view.

import { chartAsSvg } from "./chart_file.js";
import { element } from "./dom.js";
import { savable } from "./save.js";
import { vectorDrawings } from "./svg_file.js";
import { compact, lasting } from "./text.js";

const gutter = 52;
const maxNamedFaults = 12;

const isPowerOfTen = (value) => Math.abs(Math.log10(value) - Math.round(Math.log10(value))) < 1e-9;

/** Each of `series` is { label, values, colour, fill, points }. A null in `values` is a gap. */
export function chart(parent, run, view, { label, note, about, times, series, height, log = false, show }) {
  // A run that stops at a violation has no data for the rest of its planned time.
  const known = times.filter((time) => time <= run.end).length;
  times = times.slice(0, known);
  series = series.map((s) => ({ ...s, values: s.values.slice(0, known) }));
  if (known === 0) return;
  const readouts = series.map(() => element("span", { class: "readout" }));
  const figure = element(
    "figure",
    {},
    element(
      "figcaption",
      {},
      element("b", {}, label),
      note && `, ${note}`,
      series.map((s, i) =>
        element("span", { class: s.label && "key", style: `--key: var(--${s.colour})` }, s.label, readouts[i]),
      ),
    ),
  );
  const headings = ["time_s", ...series.map((s) => s.label || label)];
  parent.append(
    savable(figure, label, () => [headings, ...times.map((t, i) => [t, ...series.map((s) => s.values[i])])]),
  );
  const colour = (name) => getComputedStyle(figure).getPropertyValue(`--${name}`);
  const axis = {
    stroke: () => colour("dim"),
    font: `11px ${getComputedStyle(figure).fontFamily}`,
    grid: {
      stroke: () => colour("line"),
      width: 1,
      filter: (_, splits) => splits.map((v) => (v === 0 || !log || isPowerOfTen(v) ? v : null)),
    },
    ticks: { show: false },
  };
  const x = (plot, time) => plot.valToPos(time, "x", true);

  const hasSteadyLoad = run.over_time.asked.filter((n) => n > 0).length > run.over_time.asked.length / 4;
  const behind = (plot) => {
    const { ctx, bbox } = plot;
    ctx.save();
    ctx.fillStyle = colour("fault");
    for (const fault of run.troubled) {
      ctx.fillRect(x(plot, fault.from), bbox.top, Math.max(x(plot, fault.until) - x(plot, fault.from), 1), bbox.height);
    }
    ctx.restore();
  };
  const before = (plot) => {
    const { ctx, bbox } = plot;
    const scale = devicePixelRatio;
    ctx.save();
    ctx.fillStyle = colour("fail");
    for (const v of run.violations) ctx.fillRect(x(plot, v.at_s) - scale, bbox.top, scale, bbox.height);
    ctx.fillStyle = colour("fault-ink");
    ctx.font = `${11 * scale}px ${getComputedStyle(figure).fontFamily}`;
    ctx.textAlign = "left";
    ctx.textBaseline = "bottom";
    let free = 0;
    for (const fault of run.faults.length <= maxNamedFaults ? run.faults : []) {
      if (x(plot, fault.from) < free) continue;
      ctx.fillText(fault.name, x(plot, fault.from), bbox.top - 2 * scale);
      free = x(plot, fault.from) + ctx.measureText(`${fault.name}  `).width;
    }
    // Without this mark, the end of the load would look like a recovery.
    if (hasSteadyLoad && run.clients_stop_s < run.end) {
      const stop = x(plot, run.clients_stop_s);
      ctx.fillStyle = colour("dim");
      for (let y = 0; y < bbox.height; y += 6 * scale) ctx.fillRect(stop, bbox.top + y, scale, 3 * scale);
      ctx.textAlign = "right";
      if (stop - ctx.measureText("load ends").width > free) ctx.fillText("load ends", stop, bbox.top - 2 * scale);
    }
    ctx.restore();
  };

  let dragged = false; // Ignore the click that ends a drag.
  const plot = new uPlot(
    {
      width: figure.clientWidth,
      height,
      legend: { show: false },
      padding: [16, 16, 0, 0],
      cursor: { points: { show: false }, y: false, drag: { x: true, y: false, setScale: false } },
      scales: {
        x: { time: false, range: [view.whole.from, view.whole.until] },
        y: log ? { distr: 3 } : { range: (_, least, most) => [Math.min(least, 0), most * 1.05 || 1] },
      },
      axes: [
        { ...axis, size: 22, values: (_, splits) => splits.map((t) => `${Number(t.toPrecision(6))} s`) },
        { ...axis, size: gutter, space: 32, values: (_, splits) => splits.map((v) => (v == null ? "" : show(v))) },
      ],
      series: [
        {},
        ...series.map((s) => ({
          stroke: () => colour(s.colour),
          fill: s.fill && (() => colour(s.fill)),
          width: 1.5,
          points: { show: s.points ?? false, size: 3 },
        })),
      ],
      hooks: {
        drawClear: [behind],
        draw: [before],
        setCursor: [
          ({ cursor: { idx } }) => {
            series.forEach(({ values }, i) => {
              readouts[i].textContent = idx == null || values[idx] == null ? "" : ` ${show(values[idx])}`;
            });
          },
        ],
        setSelect: [
          ({ select, posToVal, setSelect }) => {
            if (select.width <= 2) return;
            dragged = true;
            view.show(posToVal(select.left, "x"), posToVal(select.left + select.width, "x"));
            setSelect({ width: 0 }, false);
          },
        ],
      },
    },
    [times, ...series.map((s) => s.values)],
    figure,
  );
  plot.over.addEventListener("click", ({ offsetX }) => {
    const time = plot.posToVal(offsetX, "x");
    if (!dragged) view.show(time - view.length / 2, time + view.length / 2);
    if (!dragged) view.seek({ time });
    dragged = false;
  });
  // A separate element, so that moving the view does not redraw the chart.
  const looked = element("div", { class: "looked" });
  const now = element("div", { class: "moment" });
  plot.over.append(looked, now);
  view.followMoment(() => (now.style.left = `${(100 * view.moment.time) / view.whole.until}%`));
  if (about) figure.append(element("p", { class: "definition" }, about));
  const font = getComputedStyle(figure).fontFamily;
  vectorDrawings.set(plot.root, () => chartAsSvg(plot, { times, series, log, show }, { colour, font, behind, before }));
  const mark = () => {
    const [left, right] = [view.from, view.until].map((t) =>
      Math.min(Math.max(plot.valToPos(t, "x"), 0), plot.over.clientWidth),
    );
    looked.hidden = view.length > 0.999 * (view.whole.until - view.whole.from);
    looked.style.left = `${left}px`;
    looked.style.width = `${Math.max(right - left, 3)}px`;
  };
  view.follow(mark);
  new ResizeObserver(() => {
    if (!figure.isConnected) return;
    plot.setSize({ width: figure.clientWidth, height });
    mark();
  }).observe(figure);
  for (const media of ["print", "(prefers-color-scheme: dark)"]) {
    matchMedia(media).addEventListener("change", () => plot.redraw());
  }
}

const extensionOf = ({ planned_stop_s: planned, clients_stop_s: actual, end }) =>
  planned < Math.min(actual, end)
    ? `It omits the operations after ${lasting(planned)}, which only tested the recovery.`
    : "";

export function operationsChart(parent, run, view, height) {
  const { slice_s, asked, answered, rejected, failed } = run.over_time;
  if (!asked.some((n) => n > 0)) return;
  // Pairs of slices halve the variance of random arrivals.
  const aSecond = (counts) => counts.flatMap((n, i) => (i % 2 === 0 ? [(n + counts[i + 1]) / (2 * slice_s)] : []));
  const lines = [
    { label: "issued", values: asked, colour: "role-4" },
    { label: "succeeded", values: answered, colour: "good", fill: "good-fill" },
    { label: "rejected", values: rejected, colour: "series-0" },
    { label: "failed", values: failed, colour: "fail", fill: "fail-fill" },
  ];
  chart(parent, run, view, {
    label: "operations per second",
    about: [
      rejected.some(Boolean) && "A rejected operation got the result “no”.",
      failed.some(Boolean) && "A failed operation was not processed, or has an unknown outcome.",
      extensionOf(run),
    ]
      .filter(Boolean)
      .join(" "),
    times: aSecond(asked).map((_, i) => (2 * i + 1) * slice_s),
    show: compact,
    height,
    series: lines
      .filter(({ values }) => values.some((n) => n > 0))
      .map((line) => ({ ...line, values: aSecond(line.values) })),
  });
}

export function latencyChart(parent, run, view, height) {
  const { slice_s, p50_s, p99_s } = run.over_time;
  if (!p99_s.some((s) => s !== null)) return;
  const above = (s) => (s === null ? null : Math.max(s, 1e-9)); // The scale is logarithmic.
  chart(parent, run, view, {
    label: "latency of successful operations",
    about: `The median and the 99th percentile of the operations that ended in each interval. ${extensionOf(run)}`,
    times: p50_s.map((_, i) => i * slice_s),
    show: lasting,
    height,
    log: true,
    series: [
      { label: "p50", values: p50_s.map(above), colour: "series-0", points: true },
      { label: "p99", values: p99_s.map(above), colour: "series-3", points: true },
    ],
  });
}
