// Lost writes: when they were acknowledged, among all acknowledged writes and relative to the faults.

import { faultLabel } from "./bars.js";
import { element, svg, table, textWidth, whenResized } from "./dom.js";
import { at, count, lasting, plural } from "./text.js";
import { ticks } from "./view.js";

const maxLossGroups = 4;

/** Groups sorted times by the fault during which they lie or, failing that, by the next one. */
export function groupByFault(times, faults) {
  const sorted = faults.toSorted((a, b) => a.from - b.from);
  const groups = [];
  for (const time of times) {
    const active = sorted.findLast((fault) => fault.from <= time && time < fault.until);
    const fault = active ?? sorted.find(({ from }) => from >= time);
    const relation = active ? "during" : fault ? "before" : "after";
    if (groups.at(-1)?.fault !== fault || groups.at(-1)?.relation !== relation) {
      groups.push({ fault, relation, first: time, count: 0 });
    }
    groups.at(-1).last = time;
    groups.at(-1).count += 1;
  }
  return groups;
}

function lossSummary(groups) {
  const phrases = { during: () => "during a fault", after: () => "after the last fault" };
  phrases.before = (some) =>
    `at most ${lasting(Math.max(...some.map(({ fault, first }) => fault.from - first)))} before a fault`;
  const parts = ["before", "during", "after"].flatMap((relation) => {
    const some = groups.filter((group) => group.relation === relation);
    return some.length > 0 ? [[some.reduce((sum, group) => sum + group.count, 0), phrases[relation](some)]] : [];
  });
  if (parts.length === 1) return `, ${parts[0][0] > 1 ? "all " : ""}acknowledged ${parts[0][1]}`;
  return `; ${parts.map(([n, phrase], i) => `${count(n)} ${i === 0 ? "acknowledged " : ""}${phrase}`).join(", ")}`;
}

function lossRow({ fault, relation, first, last, count: n }, show) {
  const range = (a, b) => (lasting(a) === lasting(b) ? lasting(a) : `${lasting(a)} to ${lasting(b)}`);
  const lost = element("b", { class: "verdict fail" }, `${count(n)} lost`);
  if (!fault) return [lost, `acknowledged from ${at(first, 1e-3)} to ${at(last, 1e-3)}, after the last fault`];
  const when =
    relation === "before"
      ? `${range(fault.from - last, fault.from - first)} before`
      : `${range(first - fault.from, last - fault.from)} into`;
  const name = `${faultLabel(fault)} at ${at(fault.from, 1e-3)}`;
  const onclick = () => show({ at_s: fault.from, client: fault.nodes[0] });
  return [
    lost,
    [`acknowledged ${when} `, show ? element("button", { type: "button", class: "link", onclick }, name) : name],
  ];
}

function drawLosses({ timed, from, until, width: step, acknowledged, lost }, faults, width) {
  const [left, top, bottom] = [40, 24, 170];
  const after = faults.find((fault) => fault.from >= until)?.from ?? until;
  const end = from + Math.max(after - from, step) * 1.01;
  const x = (time) => left + ((Math.min(Math.max(time, from), end) - from) / (end - from)) * (width - left);
  // A column is a few pixels wide, and wide enough to hold a few writes.
  const perFewWrites = Math.ceil(Math.min(4 / acknowledged.reduce((sum, n) => sum + n), 1 / 30) * acknowledged.length);
  const merged = Math.max(perFewWrites, Math.ceil(((end - from) / step / (width - left)) * (width < 600 ? 4 : 9)));
  const bins = Array.from({ length: Math.ceil(acknowledged.length / merged) }, () => ({ all: 0, lost: 0 }));
  acknowledged.forEach((n, i) => {
    bins[Math.floor(i / merged)].all += n;
  });
  for (const time of lost) {
    bins[Math.floor(Math.min(Math.floor((time - from) / step), acknowledged.length - 1) / merged)].lost += 1;
  }
  const most = Math.max(...bins.map(({ all }) => all));
  const tall = (n) => (n === 0 ? 0 : Math.max((n / most) * (bottom - top - 6), 3));
  const columns = bins.flatMap((bin, i) => {
    const [a, b] = [i, i + 1].map((edge) => x(from + edge * merged * step));
    const column = (kind, n) =>
      svg("rect", { class: kind, x: a, y: bottom - tall(n), width: Math.max(b - a - 1, 2), height: tall(n) });
    return [column("kept", bin.all), column("lost", bin.lost)];
  });
  let free = 0;
  const bands = faults
    .filter((fault) => fault.until >= from && fault.from <= end)
    .flatMap((fault) => {
      const box = { x: x(fault.from), y: top - 4, width: Math.max(x(fault.until) - x(fault.from), 2) };
      const room = textWidth(faultLabel(fault), 13);
      const labelAt = Math.min(box.x, width - room);
      const fits = labelAt >= free;
      if (fits) free = labelAt + room + 12;
      return [
        svg("rect", { class: "fault-band", ...box, height: bottom - box.y }, svg("title", {}, faultLabel(fault))),
        svg("rect", { class: "fault-edge", ...box, height: 3 }),
        fits ? svg("text", { class: "fault-name", x: labelAt, y: top - 10 }, faultLabel(fault)) : "",
      ];
    });
  const axis = ticks(from, end, (width - left) / 60);
  const labels = axis.list
    .filter((time) => x(time) < width - 20)
    .map((time) =>
      svg("text", { class: "tick middle", x: x(time), y: bottom + 17 }, timed ? at(time, axis.step) : count(time)),
    );
  const scale = [0, most].map((n) =>
    svg("text", { class: "tick end", x: left - 8, y: bottom - tall(n) + 4 }, count(n)),
  );
  const onsets = faults
    .filter((fault) => fault.from >= from && fault.from <= end)
    .map((fault) => svg("path", { class: "onset", d: `M${x(fault.from)} ${top - 4}V${bottom}` }));
  const shapes = [...bands, ...columns, ...onsets, svg("path", { class: "grid", d: `M${left} ${bottom}H${width}` })];
  const drawing = svg("svg", { width, height: bottom + 22 }, ...shapes, ...labels, ...scale);
  return { drawing, per: timed ? lasting(merged * step) : "interval of the history" };
}

/** Returns the groups of lost writes, the largest first. */
export function largestLosses({ timed, lost }, faults) {
  return timed && faults.length > 0 ? groupByFault(lost, faults).sort((a, b) => b.count - a.count) : [];
}

/** `show` is called with the time and a node of a fault that is clicked. */
export function lostWrites({ writes }, faults, show) {
  const groups = largestLosses(writes, faults);
  const total = writes.acknowledged.reduce((sum, n) => sum + n, 0);
  const holder = element("div");
  const unit = element("span");
  whenResized(holder, () => {
    const { drawing, per } = drawLosses(writes, writes.timed ? faults : [], holder.clientWidth);
    holder.replaceChildren(drawing);
    unit.textContent = `Writes per ${per}, by the time of their acknowledgement.`;
  });
  const rows = groups.map((group) => lossRow(group, show));
  return element(
    "figure",
    { class: "picture losses" },
    element(
      "h2",
      {},
      `${count(writes.lost.length)} of ${plural(total, "acknowledged write")} ${writes.lost.length === 1 ? "was" : "were"} lost`,
      groups.length > 0 && lossSummary(groups),
    ),
    holder,
    element(
      "figcaption",
      {},
      element("span", { class: "swatch lost" }, "lost"),
      element("span", { class: "swatch kept" }, "other acknowledged writes"),
      groups.length > 0 && element("span", { class: "swatch fault" }, "fault"),
      unit,
    ),
    table(undefined, rows.slice(0, maxLossGroups)),
    rows.length > maxLossGroups &&
      element(
        "details",
        {},
        element("summary", {}, `${count(rows.length - maxLossGroups)} more`),
        table(undefined, rows.slice(maxLossGroups, 200)),
      ),
  );
}
