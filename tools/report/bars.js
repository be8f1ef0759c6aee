// Operations as bars, one lane per client, with the longest valid order and the operation that has no place in it.

import { element, svg, textWidth, whenResized } from "./dom.js";
import { at, plural } from "./text.js";

const barHeight = 30;
const rowHeight = 58;
const faultRowHeight = 28;
const barAxis = 24;
const maxFaultBars = 6;

const barLabel = (bar, keyed) =>
  `${keyed && bar.key ? `[${bar.key}] ` : ""}${bar.label}${{ fail: " (failed)", info: " (unknown)" }[bar.completion] ?? ""}`;

/**
 * Gives each start, end and linearization point an x. Their order is kept but their distances are not, because
 * operations that take milliseconds may be seconds apart. `widthOf` returns the room that a label needs.
 */
export function layOut(bars, faults, widthOf, roomForPauses = 120) {
  const stops = [];
  const add = (instant, order = 0, more = {}) => stops[stops.push({ ...instant, order, ...more }) - 1];
  const spans = bars.map((bar) => {
    const begin = add(bar.begin);
    return { bar, begin, end: bar.end && add(bar.end, 0, { begin, room: widthOf(bar) }) };
  });
  // An operation takes effect as soon as it and all its predecessors in the order have begun.
  const ranked = spans.filter(({ bar }) => bar.rank > 0).sort((a, b) => a.bar.rank - b.bar.rank);
  const blamed = spans.find(({ bar }) => bar.role === "blamed" && bar.rank === 0);
  const ordered = ranked.length > 0 && blamed ? [...ranked, blamed] : ranked;
  let latest;
  ordered.forEach((span, i) => {
    if (!latest || span.bar.begin.position > latest.position) latest = span.bar.begin;
    span.point = add(latest, i + 1, { gap: 22 });
  });
  stops.sort((a, b) => a.position - b.position || a.order - b.order);

  const [from, until] = [stops[0].at_s, stops.at(-1).at_s];
  const insert = (at_s) => {
    const stop = { at_s, order: 0 };
    stops.splice(stops.findLastIndex((other) => other.at_s <= at_s) + 1, 0, stop);
    return stop;
  };
  // A fault after the offending operation has not caused it.
  const overlapping = faults.filter((fault) => from !== null && fault.from <= until && fault.until >= from);
  const bands = overlapping
    .filter((fault) => fault.from <= (blamed?.bar.end?.at_s ?? until))
    .slice(-maxFaultBars)
    .map((fault) => ({
      fault,
      begin: fault.from >= from ? insert(fault.from) : undefined,
      end: fault.until <= until ? insert(fault.until) : undefined,
    }));

  stops.forEach((stop, i) => {
    const before = stops[i - 1];
    const pause =
      before && until > from ? roomForPauses * Math.sqrt(Math.max(stop.at_s - before.at_s, 0) / (until - from)) : 0;
    const gap = Math.max(stop.gap ?? 8, before?.gap ? 16 : 0) + (pause || 0);
    stop.x = Math.max(before ? before.x + gap : 2, stop.begin ? stop.begin.x + stop.room : 0);
  });
  const open = spans.filter(({ end }) => !end).map(({ bar, begin }) => begin.x + widthOf(bar));
  return {
    spans,
    ordered,
    bands,
    stops,
    omitsFaults: bands.length < overlapping.length,
    width: Math.max(stops.at(-1).x + 8, ...open),
  };
}

/** Puts each item in the first row of its lane that is free, and returns the rows from top to bottom. */
function packRows(items, laneOf) {
  const rows = [];
  for (const item of items.toSorted((a, b) => a.left - b.left)) {
    const lane = laneOf(item);
    item.row = rows.find((row) => row.lane === lane && row.until <= item.left) ?? rows[rows.push({ lane }) - 1];
    item.row.until = item.right;
  }
  return rows.sort((a, b) => a.lane.localeCompare(b.lane, "en", { numeric: true }));
}

function timeTicks(stops, x, width) {
  const timed = stops.filter((stop) => stop.at_s != null && stop.order === 0);
  const resolution = timed.length > 0 && timed.at(-1).at_s - timed[0].at_s < 0.02 ? 1e-6 : 1e-3;
  let free = 0;
  return timed.flatMap((stop) => {
    const text = at(stop.at_s, resolution);
    if (x(stop) < free || x(stop) + textWidth(text, 12) > width) return [];
    free = x(stop) + textWidth(text, 12) + 28;
    return [
      svg("path", { class: "grid", d: `M${x(stop)} 4V${barAxis}` }),
      svg("text", { class: "tick", x: x(stop) + 4, y: 14 }, text),
    ];
  });
}

function orderLine(ordered, x) {
  const place = (span) => [x(span.point), span.row.y + barHeight + 3];
  const links = ordered.slice(1).map((span, i) => {
    const kind = span.bar.rank === 0 ? "impossible" : span.bar.rank > ordered[i].bar.rank + 1 ? "skips" : "";
    return svg("path", { class: `order ${kind}`, d: `M${place(ordered[i])}L${place(span)}` });
  });
  const points = ordered.map((span, i) =>
    svg(
      "g",
      { class: `point ${span.bar.role}`, transform: `translate(${place(span)})` },
      svg("circle", { r: 9 }),
      svg("text", { y: 4 }, span.bar.rank > 0 ? i + 1 : "✕"),
    ),
  );
  return { links, points };
}

function barShape({ bar, left, right, row }, label, show) {
  const times = bar.begin.at_s === null ? "" : `, ${at(bar.begin.at_s)} to ${bar.end ? at(bar.end.at_s) : "unknown"}`;
  const shape = svg(
    "g",
    { class: `operation ${bar.role} ${bar.completion} ${bar.isPending ? "pending" : ""}` },
    svg("title", {}, `${bar.client}: ${label}${times}${bar.line > 0 ? `, line ${bar.line}` : ""}`),
    svg("rect", { x: left, y: row.y, width: right - left, height: barHeight, rx: 5 }),
    svg("text", { x: left + 9, y: row.y + 19 }, label),
  );
  if (!show || bar.begin.at_s === null) return shape;
  const open = () => show({ at_s: bar.begin.at_s, client: bar.client });
  shape.setAttribute("tabindex", 0);
  shape.setAttribute("role", "button");
  shape.addEventListener("click", open);
  shape.addEventListener("keydown", (event) => event.key === "Enter" && open());
  return shape;
}

export function faultLabel({ name, nodes, detail }) {
  const targets = nodes.length > 4 ? plural(nodes.length, "node") : nodes.join(" ");
  return `${name} ${detail || targets}`.trim();
}

function drawBars(layout, labelOf, names, scroller, show) {
  const { spans, ordered, bands, stops } = layout;
  const width = Math.max(layout.width, scroller.clientWidth);
  const x = (stop) => Math.round((stop.x * width) / layout.width);
  for (const item of [...spans, ...bands]) {
    item.left = item.begin ? x(item.begin) : 0;
    item.right = item.stop = item.end ? x(item.end) : width - 1;
  }
  for (const band of bands) {
    const room = textWidth(faultLabel(band.fault), 13) + 16;
    band.labelAt = Math.max(Math.min(band.left, width - room), 0);
    band.right = Math.max(band.stop, band.left + room);
  }
  const rows = [...packRows(bands, () => "faults"), ...packRows(spans, ({ bar }) => bar.client)];
  let y = barAxis;
  for (const row of rows) {
    const isFault = bands.some((band) => band.row === row);
    row.y = y + (isFault ? 0 : 10);
    row.height = isFault ? faultRowHeight : rowHeight;
    y += row.height;
  }
  names.replaceChildren(
    ...rows.map((row, i) =>
      element("div", { style: `height: ${row.height}px` }, row.lane !== rows[i - 1]?.lane && row.lane),
    ),
  );
  const { links, points } = orderLine(ordered, x);
  const faultShapes = bands.flatMap(({ fault, left, stop, row, labelAt }) => [
    svg("rect", { class: "fault-band", x: left, y: row.y, width: Math.max(stop - left, 2), height: y - row.y }),
    svg("rect", { class: "fault-edge", x: left, y: row.y, width: Math.max(stop - left, 2), height: 3 }),
    svg("text", { class: "fault-name", x: labelAt + 6, y: row.y + 19 }, faultLabel(fault)),
  ]);
  const rules = rows
    .filter((row, i) => i > 0 && row.lane !== rows[i - 1].lane)
    .map((row) => svg("path", { class: "grid", d: `M0 ${row.y - 10}H${width}` }));
  const shapes = spans.map((span) => barShape(span, labelOf(span.bar), show));
  scroller.replaceChildren(
    svg(
      "svg",
      { width, height: y },
      ...timeTicks(stops, x, width),
      ...faultShapes,
      ...rules,
      ...shapes,
      ...links,
      ...points,
    ),
  );
  const blamed = spans.find(({ bar }) => bar.role === "blamed");
  scroller.scrollLeft = blamed ? blamed.right + 24 - scroller.clientWidth : 0;
}

/** `show` is called with the time and the client of a bar that is clicked. */
export function operationBars({ bars, prefix }, faults, show) {
  for (const bar of bars) bar.isPending = prefix > 0 && bar.rank === 0 && bar.role === "context";
  const keys = new Set(bars.map((bar) => bar.key));
  const labelOf = (bar) => barLabel(bar, keys.size > 1);
  const widthOf = (bar) => textWidth(labelOf(bar), 14, 600) + 18;
  const whole = layOut(bars, faults, widthOf);
  // Where that does not fit, the picture keeps only the operations that show the failure.
  const needed = bars.filter(({ role }) => role !== "context");
  const essence = needed.length > 1 ? layOut(needed, faults, widthOf, 0) : whole;
  const layout = () => (whole.width <= scroller.clientWidth ? whole : essence);
  const names = element("div", { class: "lane-names" });
  const scroller = element("div", { class: "wide", tabindex: "0" });
  whenResized(scroller, () => {
    scroller.closest("figure").classList.toggle("essence", layout() !== whole);
    drawBars(layout(), labelOf, names, scroller, show);
  });

  const blamed = bars.find((bar) => bar.role === "blamed");
  const onKey = keys.size === 1 && bars[0].key ? ` on key ${bars[0].key}` : "";
  const title = blamed
    ? `${blamed.client}: “${blamed.label}”${onKey} ${prefix > 0 ? "has no place in any valid order" : "cannot be explained"}`
    : `The operations${onKey} that show the failure`;
  const has = (role) => bars.some((bar) => bar.role === role && !bar.isPending);
  const key = (kind, text) => element("span", { class: `swatch ${kind}` }, text);
  return element(
    "figure",
    { class: "picture bars" },
    element("h2", {}, title),
    element("div", { class: "lanes" }, names, scroller),
    element(
      "figcaption",
      {},
      has("blamed") && key("blamed", "cannot be linearized"),
      has("involved") && key("involved", "needed to show it"),
      has("context") && key("context", "other"),
      bars.some((bar) => bar.isPending) && key("pending", "still in progress"),
      prefix > 0 &&
        key("ordered", `longest valid prefix (${plural(prefix, "operation")}; dotted where some are omitted)`),
      element("span", {}, "Time is not to scale."),
      whole.omitsFaults && element("span", {}, "Only the last faults before the failure are shown."),
    ),
  );
}
