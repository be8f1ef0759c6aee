// The HTML report for a comparison: the answer, then a table of all cases, and charts for one case.

import {
  againstKey,
  againstLoad,
  aroundFault,
  bySeed,
  curveChart,
  decidingChart,
  latencyQuantiles,
} from "./comparison_charts.js";
import { command, element, section, table, withCode } from "./dom.js";
import { sample } from "./plot.js";
import { plural } from "./text.js";

const data = JSON.parse(document.querySelector("#data").textContent);
const contenders = [...new Set(data.rows.map((row) => row.contender))];
const cases = [...new Set(data.rows.map((row) => row.case))];
const firstCase = data.answer?.case ?? cases[0];
for (const row of data.rows) {
  row.style = contenders.indexOf(row.contender);
  for (const run of row.runs) run.name = `${row.label}, seed ${run.seed}`;
}

const charts = element("div");
const picked = element(
  "footer",
  { class: "picked", "aria-live": "polite" },
  element(
    "span",
    { class: "dim" },
    "Each dot or thin line is one seed. Click it, or press ← → in a chart, to see its replay command.",
  ),
);

function pick(run) {
  for (const mark of document.querySelectorAll("[data-seed]"))
    mark.classList.toggle("chosen", mark.dataset.seed === run.name);
  picked.classList.add("sticky");
  picked.replaceChildren(element("b", {}, run.name), command(run.command));
}

function header() {
  const runs = data.rows.reduce((sum, row) => sum + row.seeds, 0);
  return element(
    "header",
    {},
    element("h1", {}, withCode(data.answer?.question ?? data.title)),
    element("p", { class: "dim" }, `${data.title}, ${plural(runs, "run")}`),
  );
}

const list = (lines) =>
  element(
    "ul",
    {},
    lines.map((line) => element("li", {}, withCode(line))),
  );

function answerChart(chart, name) {
  if (chart.kind === "curve") return curveChart(chart);
  if (chart.kind === "metric")
    return bySeed(
      data.rows.filter((row) => row.case === name),
      chart.column,
      pick,
    );
  for (const series of chart.series) series.style = contenders.indexOf(series.contender);
  return decidingChart(chart);
}

function answer({ sentence, lines, case: name, charts: all, is_curve: isCurve, table: cells, legend }) {
  const mostColumns = 6;
  const [headings, ...body] = isCurve ? cells : cells.map((line) => line.slice(0, mostColumns));
  const [first, ...others] = all.map((chart) => answerChart(chart, name));
  return element(
    "div",
    { class: "answer" },
    element("div", { class: "advice" }, element("b", {}, withCode(sentence)), lines.length > 0 && list(lines)),
    element("div", {}, first),
    element("div", {}, table(headings, body), element("p", { class: "dim signs" }, legend)),
    others.length > 0 && element("div", { class: "plots further" }, others),
  );
}

function recommendations() {
  const advice = ({ case: name, winner, headline, reasons }) =>
    element(
      "div",
      { class: winner === null ? "advice" : "advice won" },
      element("h3", {}, name && element("span", { class: "dim" }, `${name}: `), headline),
      list(reasons),
    );
  return element(
    "details",
    {},
    element("summary", {}, "The reasons for each case"),
    element("div", { class: "findings" }, data.recommendations.map(advice)),
    element("p", { class: "about dim" }, withCode(data.about)),
  );
}

function warnings() {
  const warning = ({ heading, lines }) =>
    element("div", { class: "violation" }, element("h3", {}, withCode(heading)), list(lines));
  return data.summary.length > 0 && element("div", { class: "findings" }, data.summary.map(warning));
}

const chartSection = (title, note, figures) =>
  figures.length === 0
    ? []
    : [section(title, element("p", { class: "dim" }, note), element("div", { class: "plots" }, figures))];

/** Adds a section for each varied key with numeric values. The other keys keep this case's values. */
function trends({ levels }) {
  const columns = data.columns.filter(({ key }) => /^(throughput|p50|p99|messages|bytes|syncs|measure\..*)$/.test(key));
  return levels.flatMap(([key], k) => {
    const agrees = (row, i) =>
      row.levels[i]?.[0] === levels[i][0] && (i === 0 || i === k || row.levels[i][1] === levels[i][1]);
    const rows = data.rows.filter((row) => levels.every((_, i) => agrees(row, i)));
    const level = (row) => row.levels[k][1];
    if (!rows.every((row) => /^\d/.test(level(row))) || new Set(rows.map(level)).size < 2) return [];
    const figures = columns.flatMap((column) =>
      againstKey(rows, level, (row) => (k === 0 ? 0 : row.style), column, pick),
    );
    const title = { nodes: "Cost vs. cluster size", "workload.rate": "Latency vs. load" }[key];
    return chartSection(title ?? `Results by ${key}`, `The x-axis is ${key}. Lines connect the medians.`, figures);
  });
}

function showCase(name) {
  const rows = data.rows.filter((row) => row.case === name);
  const some = rows.find((row) => row.runs.length < row.seeds);
  charts.replaceChildren(
    ...chartSection("Latency vs. load", "The x-axis is the offered load.", againstLoad(rows, data.columns, pick)),
    ...chartSection(
      "Around the fault",
      "The x-axis is the time since the first fault began. Shading marks the fault; the thick line is the median.",
      aroundFault(rows, pick),
    ),
    ...chartSection(
      "Distributions",
      `A cross marks the median across seeds and its 95% confidence interval.${some ? ` The first ${some.runs.length} seeds are shown.` : ""}`,
      [...latencyQuantiles(rows, data.permille, pick), ...data.columns.flatMap((column) => bySeed(rows, column, pick))],
    ),
    ...trends(rows[0]),
  );
}

function chooser() {
  const options = cases.map((name) => element("option", { selected: name === firstCase }, name));
  const onchange = ({ target }) => showCase(cases[target.selectedIndex]);
  return element(
    "nav",
    { class: "chooser" },
    cases.length > 1 && element("label", {}, "Case ", element("select", { onchange }, options)),
    contenders.map((name, style) => element("span", {}, sample(style), ` ${name}`)),
  );
}

const winners = new Set(data.recommendations.map(({ winner }) => data.rows[winner]));

/** Shows the median, and beside it the worst seed, which leads to its replay command. */
function resultCell(row, result) {
  if (!result) return "–";
  const { text, worst, real, missed } = result;
  const onclick = () => pick({ name: `${row.label}, seed ${worst.seed}`, command: worst.command });
  return element(
    "span",
    { class: missed > 0 && "missed" },
    element(real ? "b" : "span", { class: "typical" }, text),
    " ",
    worst &&
      row.seeds > 1 &&
      element(
        "button",
        { type: "button", class: "link worst", title: `Worst: seed ${worst.seed}`, onclick },
        worst.text === "not reached" && text === worst.text ? "same" : worst.text,
      ),
    missed > 0 && " ✗",
  );
}

function resultTable(rows, verdictHeading, verdictOf, columns, resultsOf) {
  const line = (row, i) => [
    element(
      "span",
      { class: winners.has(row) && "winner" },
      cases.length > 1 &&
        element("span", { class: row.case !== rows[i - 1]?.case ? "case dim" : "dim" }, `${row.case}: `),
      sample(row.style),
      ` ${row.contender}`,
    ),
    element("span", { class: `verdict ${row.passed ? "pass" : "fail"}` }, verdictOf(row)),
    ...columns.map(({ key }) => resultCell(row, resultsOf(row)[key])),
  ];
  return table(["", verdictHeading, ...columns.map(({ heading }) => heading)], rows.map(line), { class: "medians" });
}

const cellNote = () =>
  element(
    "p",
    { class: "dim signs" },
    "Each cell has the median, and then the worst seed, which leads to its replay command.",
  );

function ranking() {
  const rows = data.recommendations.flatMap((recommendation) => recommendation.ranking.map((i) => data.rows[i]));
  if (rows.length === 0) return undefined;
  const ranked = resultTable(
    rows,
    "runs passed",
    (row) => row.passes,
    data.objectives,
    (row) => row.objectives,
  );
  ranked.classList.add("ranking");
  return section("Ranking by SLO", ranked, cellNote());
}

/** The columns continue in further tables, so that none of them is out of view. */
function medians() {
  const perTable = 5;
  const part = (_, i) =>
    resultTable(
      data.rows,
      "verdicts",
      (row) => row.verdicts,
      data.columns.slice(i * perTable, (i + 1) * perTable),
      (row) => row.estimates,
    );
  return section(
    "Medians",
    Array.from({ length: Math.ceil(data.columns.length / perTable) || 1 }, part),
    cellNote(),
    element("details", { class: "dim signs" }, element("summary", {}, "Symbols"), data.legend),
  );
}

const parts = [header(), data.answer && answer(data.answer), warnings(), recommendations(), ranking(), medians()];
document
  .querySelector("#page")
  .replaceChildren(...parts.filter(Boolean), element("div", {}, chooser(), charts), picked);
showCase(firstCase);
