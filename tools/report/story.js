// The causal trace of a failure: the contributing events in order, and the critical event.

import { chart } from "./charts.js";
import { element, section, withCode } from "./dom.js";
import { interleaving } from "./interleaving.js";
import { savable } from "./save.js";
import { hasCalls, sequence } from "./sequence.js";
import { at, roundDurations } from "./text.js";

const percent = ({ failed, of }) => `${Math.round((100 * failed) / of)}%`;

const mostChanges = 4;

function inWords({ what, changes, changed: all, excerpt, notes }) {
  const first = changes
    .slice(0, mostChanges)
    .map(({ field, before, after }) => `${field} ${before || "none"} -> ${after || "none"}`);
  const changed =
    changes.length > mostChanges + 2 ? `${first.join(", ")}, and ${changes.length - mostChanges} more changes` : all;
  const more = [excerpt, changed, ...(notes ?? [])].filter(Boolean).join("; ");
  return [roundDurations(what), more && element("span", { class: "dim" }, ` ${more}`)];
}

function decision({ decided, undecided, missing, story: lines }, show) {
  if (missing) return element("p", { class: "dim" }, withCode(missing));
  if (!decided && !undecided) return undefined;
  if (!decided) return element("p", {}, `${undecided[0].toUpperCase()}${undecided.slice(1)}.`);
  // Such an event has merely chosen a timeout or a latency.
  if (decided.what === "boot" || !lines.some(({ event }) => event === decided.event)) return undefined;
  return element(
    "p",
    {},
    element("b", {}, "Critical event"),
    " at ",
    element("button", { type: "button", class: "link", onclick: () => show(decided) }, at(decided.at_s, 1e-3)),
    ` ${decided.node ?? ""} `,
    inWords(decided),
    `. Replays fail ${percent(decided.before)} of the time if they diverge before it, and ${percent(decided.after)} if after it.`,
  );
}

/** `show` is called with an event: { event, at_s, node }. */
export function story({ why }, show) {
  const summary = why.summary ?? [];
  if (why.story.length + summary.length === 0) return undefined;
  const row = (line) =>
    element(
      "li",
      { class: `${line.mark} ${line.suspect ? "suspect" : ""}` },
      element("button", { type: "button", class: "link", onclick: () => show(line) }, at(line.at_s, 1e-3)),
      element("span", {}, line.node ?? ""),
      element(
        "span",
        { class: "what" },
        inWords(line),
        element("span", { class: "dim" }, ` #${line.event}`),
        line.suspect && element("b", {}, " ← suspect"),
      ),
    );
  const reasons = new Map(why.story.map((line) => [line.mark, line.reason]));
  const trace = section(
    "Causal trace",
    summary.map((sentence) => element("p", { class: "cause" }, withCode(roundDurations(sentence)))),
    why.interleaving && interleaving(why.interleaving),
    hasCalls(why) ? sequence(why.story, show) : element("ol", { class: "story" }, why.story.map(row)),
    element(
      "p",
      { class: "marks dim" },
      ["needed", "missed", "repeats"].map(
        (mark) => reasons.has(mark) && element("span", { class: mark }, reasons.get(mark)),
      ),
    ),
    decision(why, show),
  );
  const columns = ["at_s", "event", "node", "what", "content", "changed", "mark", "suspect"];
  return savable(trace, "causal trace", () => [columns, ...why.story.map((line) => columns.map((name) => line[name]))]);
}

/** Charts the fraction of reseeded replays from each time that failed like the original run. */
export function futures(parent, run, view, height) {
  const curve = run.why.futures ?? [];
  if (curve.length < 2) return;
  chart(parent, run, view, {
    label: "Failure rate of reseeded replays, by branch time",
    height,
    times: curve.map(({ at_s }) => at_s),
    show: (share) => `${Math.round(share * 100)}%`,
    series: [{ values: curve.map(({ failed, of }) => failed / of), colour: "fail", points: true }],
  });
}
