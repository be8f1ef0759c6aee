// Finds the handlers and messages that match search terms and selected names.

import { compared, seconds } from "./text.js";
import { cut, duplicated, lost } from "./timeline.js";

const fates = { lost, blocked: cut, cut, duplicated };

/** Returns a test for the times that a word such as "1.45s" or "1.45" rounds or truncates. */
function timeTest(word) {
  const time = /[.a-zµ]/.test(word) ? seconds(word) : undefined;
  if (time === undefined) return () => false;
  const step = seconds(word.replace(/\d/g, "0").replace(/0(\D*)$/, "1$1"));
  return (at) => at >= time - step / 2 && at < time + step;
}

/** Returns a test for the handlers that change a field with this name, at any depth. */
function changeTest(timeline, word) {
  const key = `${word}=`;
  const differ = (before, after) =>
    compared(before, after).some(
      ([name, old = "", now = ""]) =>
        old !== now &&
        (name.toLowerCase() === word || (now.startsWith("{") && differ(old.slice(1, -1), now.slice(1, -1)))),
    );
  return (h) => {
    const { before, after } = timeline.statesOf(h);
    return before !== after && Boolean(before) && after?.toLowerCase().includes(key) && differ(before, after);
  };
}

/**
 * Each word must be in the text, or name a node that it is on, from or to, the kind, the fate, the event's number,
 * its time or a field that it changed: "AppendEntries n3 cut". Returns a byte for each handler and each message, 1 where it is found, and
 * all of them by time; a message that was handled is its handler.
 */
export function find(timeline, query) {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  const texts = timeline.texts.map((text) => text.toLowerCase());
  const tests = words.map((word) => {
    const node = timeline.nodes.indexOf(word);
    const fate = fates[word] ?? 0;
    const inText = texts.map((text) => node < 0 && !word.startsWith("#") && text.includes(word));
    const event = Number(/^#?\d[\d,]*$/.test(word) && word.replace(/\D/g, ""));
    const [isThen, changes] = [timeTest(word), changeTest(timeline, word)];
    const matches = (m) =>
      timeline.from[m] === node || timeline.to[m] === node || inText[timeline.payload[m]] || timeline.fate[m] & fate;
    const message = (m) => {
      const h = timeline.handledBy[m];
      return h < 0 ? matches(m) || isThen(timeline.sent[m]) : handler(h);
    };
    const handler = (h) =>
      timeline.node[h] === node ||
      inText[timeline.text[h]] ||
      inText[timeline.kind[h]] ||
      timeline.event[h] === event ||
      isThen(timeline.at[h]) ||
      (timeline.message[h] >= 0 && matches(timeline.message[h])) ||
      changes(h);
    return { handler, message };
  });
  const handlers = Uint8Array.from(timeline.event, (_, h) => (tests.every(({ handler }) => handler(h)) ? 1 : 0));
  const messages = Uint8Array.from(timeline.from, (_, m) => (tests.every(({ message }) => message(m)) ? 1 : 0));
  const list = [];
  handlers.forEach((found, handler) => {
    if (found) list.push({ time: timeline.at[handler], handler });
  });
  messages.forEach((found, message) => {
    if (found && timeline.handledBy[message] < 0) list.push({ time: timeline.sent[message], message });
  });
  return { handlers, messages, list: list.sort((a, b) => a.time - b.time) };
}

/** Returns [name, count] for all messages and timers, the most frequent first. */
export function names(timeline) {
  const counts = new Map();
  const perText = new Int32Array(timeline.texts.length);
  for (const t of timeline.text) ++perText[t];
  for (let m = 0; m < timeline.from.length; ++m) if (timeline.handledBy[m] < 0) ++perText[timeline.payload[m]];
  perText.forEach((n, t) => {
    const name = timeline.texts[t].split(" ", 1)[0];
    if (n > 0 && name) counts.set(name, (counts.get(name) ?? 0) + n);
  });
  return [...counts].sort((a, b) => b[1] - a[1]);
}
