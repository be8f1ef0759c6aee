// Two requests side by side, with their statements in the order in which they took effect.

import { element } from "./dom.js";
import { at } from "./text.js";

function cell(step, side) {
  if (step.side !== side) return element("td", {});
  const reply = step.reply && element("div", { class: "dim" }, `→ ${step.reply}`);
  return element("td", {}, element("div", { class: step.waits ? "step waits" : "step" }, step.what, reply));
}

export function interleaving({ titles, steps }) {
  const row = (step) => element("tr", {}, element("td", {}, at(step.at_s, 1e-3)), cell(step, 0), cell(step, 1));
  const heads = ["Time", ...titles].map((title) => element("th", { scope: "col" }, title));
  return element(
    "table",
    { class: "interleaving" },
    element("thead", {}, element("tr", {}, heads)),
    element("tbody", {}, steps.map(row)),
  );
}
