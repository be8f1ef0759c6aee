// Turns a part of the page into an SVG file of plain shapes and texts, which needs neither the page nor its styles.

import { svg } from "./dom.js";

/** For an element that is drawn on a canvas: a function that returns the same drawing as an <svg> element. */
export const vectorDrawings = new WeakMap();

const paintProperties = `fill fill-opacity stroke stroke-width stroke-dasharray stroke-linejoin paint-order opacity
  font-family font-size font-weight text-anchor visibility`.split(/\s+/);

/** Few programs other than browsers read the color() of a mixed colour. */
const plainColour = (text) =>
  text.replace(
    /color\(srgb (\S+) (\S+) ([^\s)]+)(?: \/ ([^)]+))?\)/g,
    (_, r, g, b, alpha = 1) => `rgba(${[r, g, b].map((part) => Math.round(part * 255))},${alpha})`,
  );
const isTransparent = (colour) => colour === "rgba(0, 0, 0, 0)";

function styledCopy(original) {
  const copy = original.cloneNode(true);
  const copies = copy.querySelectorAll("*");
  original.querySelectorAll("*").forEach((node, i) => {
    const style = getComputedStyle(node);
    const paint = paintProperties.map((name) => `${name}: ${style.getPropertyValue(name)}`);
    copies[i].setAttribute("style", plainColour(paint.join("; ")));
  });
  return copy;
}

/** Returns a box's background and its borders. Each border is a trapezoid, because some form an arrowhead. */
function boxShapes(style, { x, y, width, height }) {
  const sides = ["Top", "Right", "Bottom", "Left"];
  const [top, right, bottom, left] = sides.map((side) => Number.parseFloat(style[`border${side}Width`]));
  const corners = (x1, y1, x2, y2) => [`${x1},${y1}`, `${x2},${y1}`, `${x2},${y2}`, `${x1},${y2}`];
  const outer = corners(x, y, x + width, y + height);
  const inner = corners(x + left, y + top, x + width - right, y + height - bottom);
  const radius = style.borderTopLeftRadius;
  const rx = Number.parseFloat(radius) * (radius.endsWith("%") ? width / 100 : 1);
  const shapes = sides.flatMap((side, i) => {
    const [fill, next] = [plainColour(style[`border${side}Color`]), (i + 1) % 4];
    if (![top, right, bottom, left][i] || isTransparent(fill)) return [];
    return svg("polygon", { points: [outer[i], outer[next], inner[next], inner[i]].join(" "), fill });
  });
  const fill = plainColour(style.backgroundColor);
  return isTransparent(fill) ? shapes : [svg("rect", { x, y, width, height, rx, fill }), ...shapes];
}

/** A generated box is either positioned, or a swatch before the element's text. */
function generatedShapes(parent, which) {
  const style = getComputedStyle(parent, which);
  const size = (...names) => names.reduce((sum, name) => sum + Number.parseFloat(style[name]), 0);
  if (style.content !== '""' || Number.isNaN(size("width", "height"))) return [];
  const width = size("width", "borderLeftWidth", "borderRightWidth");
  const height = size("height", "borderTopWidth", "borderBottomWidth");
  const [box] = parent.getClientRects();
  const place =
    style.position === "absolute"
      ? { x: box.x + parent.clientLeft + size("left"), y: box.y + parent.clientTop + size("top") }
      : { x: box.x, y: box.y + (box.height - height) / 2 };
  const [cx, cy] = [place.x + width / 2, place.y + height / 2];
  const transform = `translate(${cx} ${cy}) ${style.transform.replace("none", "")} translate(${-cx} ${-cy})`;
  return [svg("g", { transform }, ...boxShapes(style, { ...place, width, height }))];
}

/** Returns a text element for each line. What its parent cuts off is left out. */
function textShapes(node) {
  const style = getComputedStyle(node.parentElement);
  const end =
    style.overflowX === "hidden" ? node.parentElement.getBoundingClientRect().right : Number.POSITIVE_INFINITY;
  const range = document.createRange();
  const lines = [];
  for (const { 0: word, index } of node.data.matchAll(/\S+/g)) {
    range.setStart(node, index);
    range.setEnd(node, index + word.length);
    const [box] = range.getClientRects();
    if (!box) continue;
    if (box.y !== lines.at(-1)?.box.y) lines.push({ box, words: [] });
    const { words } = lines.at(-1);
    if (box.right <= end + 1) words.push(word);
    else if (words.at(-1) !== "…") words.push("…");
  }
  const font = { "font-family": style.fontFamily, "font-size": style.fontSize, "font-weight": style.fontWeight };
  return lines.map(({ box, words }) =>
    svg("text", { x: box.x, y: box.y + box.height * 0.8, fill: plainColour(style.color), ...font }, words.join(" ")),
  );
}

function shapesOf(node) {
  if (node instanceof Text) return textShapes(node);
  if (!(node instanceof Element) || node.matches(".save, select, input") || !node.checkVisibility()) return [];
  const box = node.getBoundingClientRect();
  const drawing = vectorDrawings.get(node)?.() ?? (node instanceof SVGSVGElement && styledCopy(node));
  if (drawing) {
    for (const name of ["x", "y", "width", "height"]) drawing.setAttribute(name, box[name]);
    return [drawing];
  }
  return [
    ...boxShapes(getComputedStyle(node), box),
    ...["::before", "::after"].flatMap((which) => generatedShapes(node, which)),
    ...[...node.childNodes].flatMap(shapesOf),
  ];
}

export function svgFileOf(figure) {
  const margin = 12;
  const scrolled = [...figure.querySelectorAll(".wide")].map((part) => [part, part.scrollLeft]);
  for (const [part] of scrolled) part.scrollLeft = 0;
  const box = figure.getBoundingClientRect();
  const right = Math.max(box.right, ...scrolled.map(([part]) => part.getBoundingClientRect().x + part.scrollWidth));
  const [x, y] = [box.x - margin, box.y - margin];
  const [width, height] = [right - box.x, box.height].map((size) => Math.ceil(size + 2 * margin));
  const paper = svg("rect", { x, y, width, height, fill: getComputedStyle(document.body).backgroundColor });
  const file = svg("svg", { width, height, viewBox: [x, y, width, height].join(" ") }, paper, ...shapesOf(figure));
  for (const [part, left] of scrolled) part.scrollLeft = left;
  // XML has no way to write most control characters.
  return new XMLSerializer().serializeToString(file).replace(/[^\P{Cc}\t\n\r]|[\ufffe\uffff]/gu, "\ufffd");
}
