// A dependency cycle: the transactions as boxes, and the reason why each must precede the next.

import { element } from "./dom.js";

const maxInARow = 4;

/** Returns whether an access such as "r 3 [1 2]" is the source or the target of a dependency. */
function takesPart(access, { kind, key }, isSource) {
  const reads = kind[isSource ? 0 : 1] === "r";
  return key !== "" && access.startsWith("r ") === reads && access.slice(access.indexOf(" ") + 1).startsWith(`${key} `);
}

const edgeTint = (i) => `--tint: var(--series-${i % 8})`;

function transactionBox(cycle, i) {
  const { name, client, line, accesses } = cycle[i];
  const previous = (i + cycle.length - 1) % cycle.length;
  const row = (access) => {
    const edge = takesPart(access, cycle[i], true) ? i : takesPart(access, cycle[previous], false) ? previous : -1;
    const look = edge < 0 ? { class: "dim" } : { class: "conflict", style: edgeTint(edge) };
    // A dependency shows at the end of a list, so its beginning is left out.
    return element("code", { ...look, title: access }, access.replace(/\[(?:\S+ ){2,}((?:\S+ ){2}\S+\])$/, "[… $1"));
  };
  const origin = client || (line > 0 ? `line ${line}` : "");
  return element(
    "div",
    { class: "transaction" },
    element("h3", {}, name, element("span", { class: "dim" }, ` ${origin}`)),
    accesses.map(row),
  );
}

function dependency({ name, kind, key, reason }, i, closes) {
  const sentence = reason.replace(/\bits write/, `the write of ${name}`).replace(/\bit\b(?= read| had)/, name);
  return element(
    "div",
    { class: closes ? "edge closing" : "edge", style: edgeTint(i) },
    element("b", {}, kind, key !== "" && ` on key ${key}`),
    element("span", {}, sentence),
  );
}

export function dependencyCycles({ cycles }) {
  const ring = (cycle, c) => [
    cycles.length > 1 && element("p", {}, `With the writes in ${c === 0 ? "one order" : "the opposite order"}:`),
    element(
      "div",
      { class: `ring ${cycle.length <= maxInARow ? "short" : ""}`, style: `--steps: ${cycle.length - 1}` },
      cycle.map((step, i) => [transactionBox(cycle, i), dependency(step, i, i === cycle.length - 1)]),
    ),
  ];
  return element(
    "figure",
    { class: "picture cycle" },
    element("h2", {}, "Each of these transactions must come before the next, which is impossible"),
    cycles.map(ring),
    element(
      "figcaption",
      {},
      "An access has the colour of the dependency that it causes. ww: overwritten; wr: written, then read; rw: read, then overwritten.",
    ),
  );
}
