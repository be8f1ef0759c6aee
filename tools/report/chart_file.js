// Draws a time series again as SVG, because uPlot draws only on a canvas.

import { SvgContext } from "./svg_context.js";
import { ticks } from "./view.js";

function powersOfTen(least, most) {
  const [first, last] = [Math.ceil(Math.log10(least) - 1e-9), Math.floor(Math.log10(most) + 1e-9)];
  return Array.from({ length: last - first + 1 }, (_, i) => 10 ** (first + i));
}

/** `behind` and `before` are the chart's hooks, which draw the faults. */
export function chartAsSvg(plot, { times, series, log, show }, { colour, font, behind, before }) {
  const scale = devicePixelRatio;
  const ctx = new SvgContext(plot.width * scale, plot.height * scale);
  const { bbox, valToPos, scales } = plot;
  const [x, y] = ["x", "y"].map((name) => (value) => valToPos(value, name, true));
  behind({ ctx, bbox, valToPos });
  ctx.font = `${11 * scale}px ${font}`;
  ctx.textBaseline = "middle";
  const tick = (text, align, line, place) => {
    ctx.fillStyle = colour("line");
    ctx.fillRect(...line);
    ctx.fillStyle = colour("dim");
    ctx.textAlign = align;
    ctx.fillText(text, ...place);
  };
  for (const time of ticks(scales.x.min, scales.x.max, 8).list) {
    const below = bbox.top + bbox.height + 12 * scale;
    tick(`${Number(time.toPrecision(6))} s`, "center", [x(time), bbox.top, 1, bbox.height], [x(time), below]);
  }
  for (const value of log ? powersOfTen(scales.y.min, scales.y.max) : ticks(scales.y.min, scales.y.max, 5).list) {
    tick(show(value), "right", [bbox.left, y(value), bbox.width, 1], [bbox.left - 6 * scale, y(value)]);
  }
  for (const { values, points, colour: name } of series) {
    Object.assign(ctx, { strokeStyle: colour(name), lineWidth: 1.5 * scale });
    ctx.beginPath();
    values.forEach((value, i) => {
      if (value == null) return;
      if (values[i - 1] == null) ctx.moveTo(x(times[i]), y(value));
      else ctx.lineTo(x(times[i]), y(value));
      if (!points) return;
      ctx.arc(x(times[i]), y(value), scale);
      ctx.moveTo(x(times[i]), y(value));
    });
    ctx.stroke();
  }
  before({ ctx, bbox, valToPos });
  return ctx.root;
}
