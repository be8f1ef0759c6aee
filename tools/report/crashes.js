// The HTML report of `seedbed crashes`.

import { element, section, table } from "./dom.js";
import { count, plural } from "./text.js";
import { headline } from "./verdict.js";

const crashes = JSON.parse(document.querySelector("#data").textContent);
const fateClasses = { "": "neutral", kept: "kept" };

/** Draws the calls from top to bottom, with a mark for what reached the disk. */
function callList(steps) {
  const item = ({ call, what, fate, source }) =>
    element(
      "li",
      { class: call === "crash" ? "crash" : (fateClasses[fate] ?? "lost") },
      element("span", { class: "fate" }, fate),
      element("b", {}, call),
      element("span", {}, what, source && element("div", { class: "dim" }, `in ${source}`)),
    );
  return element("ol", { class: "calls" }, steps.map(item));
}

function failureSection(failure) {
  return section(
    `${failure.title} (${plural(failure.count, "case")})`,
    failure.steps.length > 0 && [
      callList(failure.steps),
      element("pre", { class: "ending" }, failure.message),
      element("p", {}, `Possible on: ${failure.file_systems.join(", ")}.`),
      failure.missing_sync && element("p", {}, `To prevent it: ${failure.missing_sync}.`),
    ],
  );
}

const commands = ["setup", "run", "check"].filter((name) => crashes[name]);
document.querySelector("#page").replaceChildren(
  element("header", {}, headline(crashes.verdict, "crashes", crashes.headline)),
  table(
    undefined,
    commands.map((name) => [name, element("code", {}, crashes[name])]),
  ),
  ...crashes.notes.map((note) => element("p", { class: "dim" }, note)),
  ...crashes.gaps.map((gap) => element("p", { class: "dim" }, `Not simulated: ${gap}.`)),
  ...crashes.failures.map(failureSection),
  section("Legend", element("p", {}, crashes.legend)),
  section(`Repeat the search with Seedbed ${crashes.version}`, element("pre", { class: "ending" }, crashes.command)),
  section(
    "Coverage",
    table(
      ["stage", "checked", "planned"],
      Object.entries(crashes.stages).map(([name, { done, planned }]) => [name, count(done), count(planned)]),
    ),
  ),
);
