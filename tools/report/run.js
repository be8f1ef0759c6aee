// The HTML report for a run.

import { element } from "./dom.js";
import { readRun } from "./run_data.js";
import { showRun } from "./run_view.js";
import { tables } from "./tables.js";
import { verdict } from "./verdict.js";

const run = readRun(JSON.parse(document.querySelector("#data").textContent));
const root = element("div");
document.querySelector("#page").replaceChildren(
  verdict(run, (violation) => explorer.showViolation(run.violations.indexOf(violation))),
  root,
  tables(run, (moment) => explorer.showMoment(moment)),
);
const explorer = showRun(root, run);
