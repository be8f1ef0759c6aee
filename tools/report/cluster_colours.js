// The ways to colour the servers. Each returns, for a moment, a { colour, kind, text } for each server.

import { traceOf } from "./cluster_items.js";
import { lastUpTo } from "./cluster_state.js";

const uncoloured = "var(--line)";

/** Gives each kind the next free colour, and keeps it. */
function palette() {
  const known = new Map();
  return (kind) => {
    if (!known.has(kind)) known.set(kind, `var(--series-${known.size % 8})`);
    return known.get(kind);
  };
}

export function byRole(roles) {
  return (servers) =>
    servers.map(({ role, term }) => ({
      colour: roles.includes(role) ? `var(--role-${Math.min(roles.indexOf(role), 4)})` : "var(--activity)",
      kind: role,
      text: role && term > 0 ? `${role} ${term}` : role,
    }));
}

/** Numbers are shaded from the least to the greatest of that moment. */
export function byField(path) {
  const colourOf = palette();
  return (servers) => {
    const values = servers.map(({ fields }) => fields.get(path));
    const numbers = values.filter((value) => /^-?\d+$/.test(value)).map(Number);
    const [low, high] = [Math.min(...numbers), Math.max(...numbers)];
    return values.map((text) => {
      if (text === undefined) return { colour: uncoloured, kind: "", text: "" };
      if (!/^-?\d+$/.test(text)) return { colour: colourOf(text), kind: text, text };
      const share = Math.round(15 + (85 * (text - low)) / (high - low || 1));
      const kind = Number(text) === low || Number(text) === high ? text : "";
      return { colour: `color-mix(in srgb, var(--accent) ${share}%, var(--paper))`, kind, text };
    });
  };
}

/** The function also has `since`, the first moment at which a server has the item. */
export function byItem(cluster, item) {
  const traces = traceOf(cluster, item);
  const colourOf = palette();
  const steps = traces.flat().sort((a, b) => a.event - b.event);
  const colours = new Map([["seen", "var(--role-1)"]]);
  for (const { kind } of steps) if (!colours.has(kind)) colours.set(kind, colourOf(kind));
  const colouring = (_, moment) =>
    traces.map((trace, server) => {
      const otherwise = cluster.states[server].length > 0 ? "not seen" : "not recorded";
      const { kind = otherwise, text = "" } = lastUpTo(trace, moment) ?? {};
      return { colour: colours.get(kind) ?? uncoloured, kind, text };
    });
  return Object.assign(colouring, { since: steps[0] && { time: steps[0].at, event: steps[0].event } });
}
