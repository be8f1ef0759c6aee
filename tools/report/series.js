// Fields, counters and message rates over the whole run. Those that moved most come first.

import { chart, latencyChart, operationsChart } from "./charts.js";
import { element } from "./dom.js";
import { futures } from "./story.js";
import { compact } from "./text.js";

const maxLines = 8;

const meanOf = (values) => {
  const known = values.filter((value) => value !== null);
  return known.length === 0 ? null : known.reduce((sum, value) => sum + value, 0) / known.length;
};
const ratesOf = (totals, interval) =>
  totals.map((total, i) =>
    i === 0 || total === null || totals[i - 1] === null ? null : (total - totals[i - 1]) / interval,
  );

/** Averages a rate over enough intervals to hold about ten events. Otherwise a rare event would look like a comb. */
function smoothed(rates, interval) {
  const reach = Math.min(Math.floor(5 / (Math.max(...rates) * interval)), 4);
  return rates.map((rate, i) => (rate === null ? null : meanOf(rates.slice(Math.max(i - reach, 0), i + reach + 1))));
}

/**
 * Scores how far values moved from their level up to index `calm`, on a logarithmic scale. A lasting change counts
 * twice. A field that only ever grows, such as a commit index, is scored by its growth.
 */
export function movement(values, calm, end, interval) {
  const known = values.slice(0, end).filter((value) => value !== null);
  const grows = known.every((value, i) => i === 0 || value >= known[i - 1]);
  const usual = values.slice(1, calm + 1).filter((value) => value !== null);
  const levels = grows && usual.at(-1) > usual[0] ? ratesOf(values, interval) : values;
  const size = (from, until) => Math.log1p(Math.abs(meanOf(levels.slice(from, until)) ?? Number.NaN));
  const before = size(1, calm + 1) || 0;
  const window = Math.max(Math.round(end / 20), 1);
  const changes = [];
  for (let from = calm + 1; from < end; from += window) {
    changes.push(Math.abs(size(from, Math.min(from + window, end)) - before) || 0);
  }
  return Math.max(0, ...changes) + (changes.at(-1) ?? 0);
}

function ownerOf(run, lane, byService) {
  if (lane < 0) return "";
  return lane >= run.servers ? "clients" : (byService && run.groups[lane]) || run.nodes[lane];
}

/** Returns one measure for each name, with a line for each node or service, in the order of their movement. */
export function measuresOf(run, byService) {
  const { interval_s: interval, list } = run.series;
  const end = Math.min(Math.floor(run.clients_stop_s / interval), (list[0]?.values.length ?? 0) - 1) + 1;
  const firstFault = Math.floor((run.troubled[0]?.from ?? 0) / interval) - 1;
  const calm = firstFault >= end / 40 && firstFault < end - 1 ? firstFault : Math.floor(end / 5);
  const measures = new Map();
  for (const { kind, name, lane, values } of list) {
    if (values.some((value) => Math.abs(value) > Number.MAX_SAFE_INTEGER)) continue; // A hash has no trend.
    const title = { field: name, counter: `${name} per second`, sent: `${name} sent per second` }[kind];
    if (!measures.has(title)) measures.set(title, { title, name, kind, owners: new Map() });
    const { owners } = measures.get(title);
    const owner = ownerOf(run, lane, byService);
    owners.set(owner, [...(owners.get(owner) ?? []), kind === "field" ? values : ratesOf(values, interval)]);
  }
  const lineOf = (kind, label, parts) => {
    const values = parts[0].map((_, i) => {
      const mean = meanOf(parts.map((part) => part[i]));
      return mean === null || kind === "field" ? mean : mean * parts.length;
    });
    const name = kind === "field" && parts.length > 1 ? `${label} (mean of ${parts.length})` : label;
    // Traffic follows every change of state, so it would crowd out the fields and counters that explain the change.
    const score = movement(values, calm, end, interval) * (kind === "sent" ? 0.6 : 1);
    return { owner: label, label: name, values: kind === "field" ? values : smoothed(values, interval), score };
  };
  return [...measures.values()]
    .map(({ title, name, kind, owners }) => {
      const all = [...owners].map(([label, parts]) => lineOf(kind, label, parts));
      const moved = all.toSorted((a, b) => b.score - a.score).slice(0, maxLines);
      const lines = all.filter((line) => moved.includes(line));
      const about = kind === "field" ? `The field ${name} of each node's state.` : run.definitions?.[name];
      return { title, about, lines, omitted: all.length - lines.length, score: moved[0].score };
    })
    .sort((a, b) => b.score - a.score);
}

/** Renders into `root`, which must be in the document. If the charts lead the report, they are larger. */
export function timeSeries(root, run, view, leads) {
  const height = leads ? 215 : 130;
  const grid = element("div", { class: "curves" });
  const tools = element("div", { class: "series-tools" });
  const hasServices = run.groups.some((group, lane) => group && run.groups.indexOf(group) !== lane);
  let byService = run.groups.some(Boolean);
  let measures = measuresOf(run, byService);
  const first = measures.slice(0, leads || (run.why.futures ?? []).length < 2 ? 4 : 3).map(({ title }) => title);
  const places = new Map();

  const draw = (title) => {
    const { about, lines, omitted } = measures.find((measure) => measure.title === title);
    const owners = [...new Set(run.nodes.map((_, lane) => ownerOf(run, lane, byService)))];
    const colourOf = (line, i) => `series-${line.owner && owners.length <= 8 ? owners.indexOf(line.owner) : i}`;
    if (!places.has(title)) places.set(title, grid.appendChild(element("div")));
    places.get(title).replaceChildren();
    chart(places.get(title), run, view, {
      label: title,
      about,
      note: `peak ${compact(Math.max(...lines.flatMap(({ values }) => values)))}${omitted > 0 ? `, ${omitted} calmer nodes omitted` : ""}`,
      times: lines[0].values.map((_, i) => Math.min(i * run.series.interval_s, run.end)),
      series: lines.map((line, i) => ({ ...line, colour: colourOf(line, i) })),
      show: compact,
      height,
    });
  };
  const add = ({ target }) => {
    draw(measures[target.selectedIndex - 1].title);
    places.get(measures[target.selectedIndex - 1].title).scrollIntoView({ block: "nearest" });
    target.selectedIndex = 0;
  };
  const picker = element("select", { "aria-label": "Add a chart", onchange: add });
  const offer = () =>
    picker.replaceChildren(
      ...["Add a chart…", ...measures.map(({ title }) => title)].map((text) => element("option", {}, text)),
    );
  const regroup = ({ target }) => {
    byService = !target.checked;
    measures = measuresOf(run, byService);
    offer();
    for (const title of places.keys()) draw(title);
  };
  offer();
  tools.append(
    element("h2", {}, leads ? "What changed most over the whole run" : "Over the whole run"),
    hasServices ? element("label", {}, element("input", { type: "checkbox", onchange: regroup }), " per node") : "",
    measures.length > 0 ? picker : "",
  );
  root.replaceChildren(tools, grid);
  operationsChart(grid, run, view, height);
  for (const title of first) draw(title);
  latencyChart(grid, run, view, height);
  if (!leads) futures(grid, run, view, height);
  if (!run.series.complete) {
    root.append(element("p", { class: "dim" }, "Some nodes have no series in this report; select them with --nodes."));
  }
  root.hidden = grid.children.length === 0;
}
