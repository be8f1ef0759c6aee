// The story of a failure as a sequence diagram, with a column for each node and an arrow for each request.

import { element } from "./dom.js";
import { at, roundDurations } from "./text.js";

const isCall = (line) => Boolean(line.message) && line.what.startsWith("calls ");

export const hasCalls = (why) => why.story.some(isCall);

/** Returns the nodes in the order in which they first take part. */
function participants(lines) {
  const calls = lines.filter(isCall).flatMap(({ message }) => [message.from, message.to]);
  return [...new Set([...calls, ...lines.map(({ node }) => node).filter(Boolean)])];
}

function arrow(line, column) {
  const [from, to] = [column(line.message.from), column(line.message.to)];
  return element(
    "div",
    {
      class: ["call", to < from && "leftwards", line.message.lost && "unanswered"].filter(Boolean).join(" "),
      style: `grid-column: ${Math.min(from, to)} / ${Math.max(from, to)}`,
      title: `${line.node} ${line.what}`,
    },
    line.content,
    line.notes.map((note) => element("div", { class: "outcome" }, note)),
  );
}

/** A remark lies beside its node's line, on the side that has more room. */
function remark(line, column, end) {
  const own = line.node ? column(line.node) : 2;
  const isLeft = own > end / 2 + 1;
  return element(
    "div",
    {
      class: ["remark", line.what === "log" ? "logged" : "fault", isLeft && "leftwards"].filter(Boolean).join(" "),
      style: `grid-column: ${isLeft ? `2 / ${own}` : `${own} / -1`}`,
    },
    [line.what === "log" ? "" : roundDurations(line.what), line.content, ...line.notes].filter(Boolean).join("; "),
  );
}

/** Each node has two columns of the grid, with its line between them. */
export function sequence(lines, show) {
  const nodes = participants(lines);
  const column = (node) => 2 * nodes.indexOf(node) + 3;
  const row = (line) =>
    element(
      "li",
      { class: line.mark },
      element("button", { type: "button", class: "link", onclick: () => show(line) }, at(line.at_s, 1e-3)),
      isCall(line) ? arrow(line, column) : remark(line, column, 2 * nodes.length + 2),
    );
  return element(
    "ol",
    { class: "sequence", style: `--nodes: ${nodes.length}` },
    element(
      "li",
      { class: "names" },
      nodes.map((node) => element("b", { style: `grid-column: ${column(node) - 1} / span 2` }, node)),
    ),
    lines.map(row),
  );
}
