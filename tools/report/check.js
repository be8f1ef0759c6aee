// The HTML report for the check of a recorded history.

import { element, section, table } from "./dom.js";
import { evidencePicture } from "./evidence.js";
import { faultsOf } from "./nemesis.js";
import { count, plural } from "./text.js";
import { headline } from "./verdict.js";

const { name, result, evidence, nemesis } = JSON.parse(document.querySelector("#data").textContent);
const model = [result.model, result.level].filter(Boolean).join(" ");
const maxText = 400;
const shortened = (text) => (text.length > maxText ? `${text.slice(0, maxText)}…` : text);
const listing = (title, headings, rows) => rows.length > 0 && section(title, table(headings, rows));

const parts = [
  element(
    "header",
    {},
    headline(result.verdict, name, `${model}, ${plural(result.operations, "operation")}`),
    element(
      "div",
      { class: result.verdict === "fail" && "violation" },
      element("p", { class: "message" }, shortened(result.message) || `The history satisfies ${model}.`),
    ),
  ),
  evidencePicture(evidence, faultsOf(nemesis)),
  listing(
    "Operations",
    ["line", "operation", "role"],
    result.witness.map(({ line, operation, role }) => [line, element("code", {}, shortened(operation)), role]),
  ),
  listing(
    "Anomalies",
    ["anomaly", "count", "first occurrence"],
    result.anomalies.map((anomaly) => [anomaly.name, count(anomaly.count), shortened(anomaly.message)]),
  ),
  listing("Notes", undefined, Object.entries(result.notes)),
];
document.querySelector("#page").replaceChildren(...parts.filter(Boolean));
