// Selects the handlers and messages that matter for a violation, so that the diagram can leave out the rest.

import { firstAtLeast } from "./timeline.js";

/** Returns the handler of an event of the causal trace, or -1 if the event is a fault or was not recorded. */
function handlerOf(timeline, { event, at_s, node }) {
  const h = timeline.handlerAt(at_s, event, node ? [node] : []);
  return h >= 0 && timeline.nodes[timeline.node[h]] === node && Math.abs(timeline.at[h] - at_s) < 1e-9 ? h : -1;
}

export function lostMessage(timeline, { from, to, sent_at_s }) {
  for (let m = firstAtLeast(timeline.sent, sent_at_s - 1e-9); timeline.sent[m] <= sent_at_s + 1e-9; ++m) {
    if (timeline.nodes[timeline.from[m]] === from && timeline.nodes[timeline.to[m]] === to) return m;
  }
  return -1;
}

/** Omits a much earlier suspect, which would squeeze the other steps against the edge. */
function closeSteps({ why: { story }, suspect, violation }) {
  const later = story.slice(story.indexOf(suspect) + 1);
  const isAlone = suspect && later.length > 1 && story.length - later.length <= 2;
  return isAlone && later[0].at_s - suspect.at_s > 2 * (violation.at_s - later[0].at_s) ? later : story;
}

/** Returns a flag for each handler and message, and the time of the first step; nothing if there are no steps. */
export function relevant(run) {
  const { timeline, violation } = run;
  if (!violation) return undefined;
  const handlers = new Uint8Array(timeline.event.length);
  const messages = new Uint8Array(timeline.from.length);
  // Clients only supply the entries of conflicting logs.
  const isBeside = (lane) => run.conflict && lane >= run.servers;
  const add = (handler, depth) => {
    for (let h = handler, left = depth; h >= 0 && !isBeside(timeline.node[h]); h = timeline.cause[h]) {
      handlers[h] = 1;
      const m = timeline.message[h];
      if (left-- === 0 || (m >= 0 && isBeside(timeline.from[m]))) return;
      if (m >= 0) messages[m] = 1;
    }
  };
  const steps = run.conflict?.steps ?? [];
  const from = (steps.length > 1 ? steps : closeSteps(run))[0]?.at_s ?? violation.at_s;
  // A reply is shown with its request, and a new leader with the vote that elected it.
  const elections = run.periods.flatMap((periods, lane) =>
    periods
      .filter((period) => period.rank === 0 && period.from >= from)
      .map((period) => ({ at_s: period.from, node: run.nodes[lane] })),
  );
  for (const line of [...run.why.story, ...steps, ...(steps.length > 1 ? elections : [])]) {
    add(handlerOf(timeline, line), 2);
    const lost = line.message?.lost ? lostMessage(timeline, line.message) : -1;
    if (lost < 0) continue;
    messages[lost] = 1;
    add(timeline.sender[lost], 0);
  }
  add(timeline.handlerAt(violation.at_s, violation.event, violation.nodes), 4);
  return messages.includes(1) ? { handlers, messages, from } : undefined;
}
