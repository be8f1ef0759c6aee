// Formats numbers, times and described values for display.

export const count = (n) => Math.round(n).toLocaleString("en-US");
export const plural = (n, thing) => `${count(n)} ${thing}${n === 1 ? "" : "s"}`;

/** Formats a number for an axis, such as "26.8K". */
export const compact = (n) => n.toLocaleString("en-US", { notation: "compact", maximumSignificantDigits: 3 });

/** Formats a time such as "5.242605 s", with enough digits for the given resolution. */
export function at(seconds, apart = 1e-6) {
  const digits = Math.min(9, Math.max(0, Math.ceil(-Math.log10(apart))));
  return `${seconds.toFixed(digits)} s`;
}

/** Formats a duration with three significant digits, such as "14.8 ms". */
export function lasting(seconds) {
  const [unit, size] = [
    ["s", 1],
    ["ms", 1e-3],
    ["µs", 1e-6],
    ["ns", 1e-9],
  ].find(([, s]) => seconds >= s) ?? ["s", 1];
  return `${Number((seconds / size).toPrecision(3))} ${unit}`;
}

/** Rounds long fractions in a text: "399.557096ms" becomes "399.6ms", and "1.2345678s" becomes "1.235s". */
export function roundDurations(text) {
  return text.replace(/\b(\d+\.\d{4,})(m?s)\b/g, (_, n, unit) => Number(n).toFixed(unit === "s" ? 3 : 1) + unit);
}

/** Parses "5s", "250ms" or "1.5" into seconds. Returns nothing for invalid input. */
export function seconds(text) {
  const found = /^\s*([0-9]*\.?[0-9]+)\s*(ns|us|µs|ms|s|min|h)?\s*$/.exec(text);
  if (!found) return undefined;
  const size = { ns: 1e-9, us: 1e-6, µs: 1e-6, ms: 1e-3, s: 1, min: 60, h: 3600 };
  return Number(found[1]) * size[found[2] ?? "s"];
}

/** Splits a text at the blanks that are outside of brackets and quotes. */
export function splitOutsideBrackets(text) {
  const parts = [];
  let depth = 0;
  let quoted = false;
  let begin = 0;
  for (let i = 0; i <= text.length; ++i) {
    const c = text[i];
    if (c === '"') quoted = !quoted;
    else if (!quoted && (c === "{" || c === "[" || c === "(")) ++depth;
    else if (!quoted && (c === "}" || c === "]" || c === ")")) --depth;
    if (i === text.length || (c === " " && depth <= 0 && !quoted)) {
      if (i > begin) parts.push(text.slice(begin, i));
      begin = i + 1;
    }
  }
  return parts;
}

/**
 * What a described value has: of "AppendEntries term=1 prev={index=7 term=1}" the name and
 * [["term", "1"], ["prev", "{index=7 term=1}"]]. A part without a name belongs to the one before it.
 */
export function described(text) {
  const fields = [];
  let name = "";
  for (const part of splitOutsideBrackets(text)) {
    const named = /^([A-Za-z_][\w.]*)=(.*)$/s.exec(part);
    if (named) fields.push([named[1], named[2]]);
    else if (fields.length > 0) fields.at(-1)[1] += ` ${part}`;
    else name += (name && " ") + part;
  }
  return { name, fields };
}

/** The fields of two states: [name, before, after], where either may be missing. */
export function compared(before, after) {
  const old = new Map(described(before ?? "").fields);
  const rows = described(after ?? "").fields.map(([name, value]) => [name, old.get(name), value]);
  const still = new Set(rows.map(([name]) => name));
  return [...rows, ...[...old].filter(([name]) => !still.has(name)).map(([name, value]) => [name, value, undefined])];
}

/** Groups the gaps of a result into rows such as ["refused calls", "io_setup, msgget"]. */
export function gapRows(gaps = []) {
  return [...new Set(gaps.map((gap) => gap.kind))].map((kind) => {
    const names = gaps.filter((gap) => gap.kind === kind).map((gap) => gap.name);
    return [`${kind.replace("_", " ")}${names.length === 1 ? "" : "s"}`, names.join(", ")];
  });
}
