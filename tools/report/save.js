// Links that save a figure as an SVG file, and its data as a CSV file.

import { element } from "./dom.js";
import { svgFileOf } from "./svg_file.js";

/** A spreadsheet would evaluate a text that begins like a formula, so such a text gets a leading apostrophe. */
function csvCell(value) {
  const text = value !== null && typeof value === "object" ? JSON.stringify(value) : String(value ?? "");
  const inert = /^[=+\-@\t\r]/.test(text) && !/^-\d+(\.\d+)?(e-?\d+)?$/.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}

export const csvOf = (rows) => rows.map((row) => `${row.map(csvCell).join(",")}\r\n`).join("");

/** Returns a heading and a row for each object. */
export function rowsOfObjects(objects) {
  const headings = [...new Set(objects.flatMap(Object.keys))];
  return [headings, ...objects.map((object) => headings.map((name) => object[name]))];
}

/** `rows` returns the figure's data, with a heading. */
export function saveLinks(figure, name, rows) {
  const link = (format, type, text) => {
    const onclick = ({ target }) => {
      URL.revokeObjectURL(target.href);
      target.href = URL.createObjectURL(new Blob([text()], { type }));
    };
    const download = `${name.replace(/[^\p{L}\p{N}]+/gu, "-").slice(0, 60)}.${format.toLowerCase()}`;
    return element("a", { href: "#", download, onclick, "aria-label": `Save ${name} as ${format}` }, format);
  };
  return element(
    "span",
    { class: "save" },
    link("SVG", "image/svg+xml", () => svgFileOf(figure)),
    " ",
    link("CSV", "text/csv", () => csvOf(rows())),
  );
}

/** Adds the links beside a figure's title, and returns the figure. */
export function savable(figure, name, rows) {
  const title = figure.querySelector("h2, figcaption");
  title[title.matches("h2") ? "before" : "prepend"](saveLinks(figure, name, rows));
  return figure;
}
