// The part of a canvas's 2D context that the report uses, drawing into an <svg> element instead.

import { svg } from "./dom.js";

const anchors = { left: "start", center: "middle", right: "end" };
const baselines = { middle: 0.35, bottom: -0.2, alphabetic: 0 }; // In ems.
const contextState = [
  "fillStyle",
  "strokeStyle",
  "lineWidth",
  "globalAlpha",
  "font",
  "textAlign",
  "textBaseline",
  "target",
];

export class SvgContext {
  fillStyle = "#000";
  strokeStyle = "#000";
  lineWidth = 1;
  globalAlpha = 1;
  font = "10px sans-serif";
  textAlign = "left";
  textBaseline = "alphabetic";
  #path = "";
  #saved = [];
  #ruler = document.createElement("canvas").getContext("2d");

  constructor(width, height) {
    this.root = svg("svg", { viewBox: `0 0 ${width} ${height}` });
    this.target = this.root;
  }

  setTransform() {}
  clearRect() {}
  save() {
    this.#saved.push(Object.fromEntries(contextState.map((name) => [name, this[name]])));
  }
  restore() {
    Object.assign(this, this.#saved.pop());
  }

  beginPath() {
    this.#path = "";
  }
  moveTo(x, y) {
    this.#extend("M", x, y);
  }
  lineTo(x, y) {
    this.#extend("L", x, y);
  }
  /** Only whole circles are drawn. */
  arc(x, y, r) {
    this.moveTo(x - r, y);
    this.#path += `a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`;
  }
  /** Only clipping uses it, and a nested <svg> clips its content. */
  rect(x, y, width, height) {
    this.area = { x, y, width, height, viewBox: [x, y, width, height].join(" ") };
  }
  clip() {
    this.target = this.target.appendChild(svg("svg", this.area));
  }

  fill() {
    this.#add("path", { d: this.#path, fill: this.fillStyle });
  }
  stroke() {
    this.#add("path", { d: this.#path, fill: "none", stroke: this.strokeStyle, "stroke-width": this.lineWidth });
  }
  fillRect(x, y, width, height) {
    if (width > 0 && height > 0) this.#add("rect", { x, y, width, height, fill: this.fillStyle });
  }
  fillText(text, x, y) {
    this.#addText(text, x, y, { fill: this.fillStyle });
  }
  strokeText(text, x, y) {
    const stroke = { stroke: this.strokeStyle, "stroke-width": this.lineWidth, "stroke-linejoin": "round" };
    this.#addText(text, x, y, { fill: "none", ...stroke });
  }
  measureText(text) {
    this.#ruler.font = this.font;
    return this.#ruler.measureText(text);
  }

  /** A canvas ignores a point that is not a number, and begins a path with any first one. */
  #extend(command, x, y) {
    if (Number.isFinite(x + y)) this.#path += `${this.#path ? command : "M"}${x.toFixed(1)} ${y.toFixed(1)}`;
  }
  #addText(text, x, y, paint) {
    const place = { x, y, dy: `${baselines[this.textBaseline]}em`, "text-anchor": anchors[this.textAlign] };
    this.#add("text", { ...place, style: `font: ${this.font}`, ...paint }, text);
  }
  #add(tag, attributes, ...text) {
    if (attributes.d === "" || Number.isNaN(attributes.x) || Number.isNaN(attributes.y)) return;
    this.target.append(svg(tag, { ...attributes, opacity: this.globalAlpha }, ...text));
  }
}
