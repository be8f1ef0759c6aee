// The controls that play, pause and step through a run. They move the moment that all pictures share.

import { element } from "./dom.js";
import { at, lasting } from "./text.js";

const sliderSteps = 10_000;

/** Returns simulated seconds per second: from one message at a time to the whole run in twenty seconds. */
function speedsOf({ usualDelay, end }) {
  const rounded = (speed) => Number(speed.toPrecision(1));
  const [slow, fast] = [Math.min((usualDelay || end / 1000) * 1.5, end / 20), end / 20];
  return [...new Set([slow, Math.sqrt(slow * fast), fast].map(rounded))];
}

/** `step` is called with 1 or -1. */
export function player(run, view, step) {
  const speeds = speedsOf(run);
  const speed = element(
    "select",
    { "aria-label": "Speed" },
    speeds.map((value, i) =>
      element("option", { value, selected: i === speeds.length >> 1 }, `${lasting(value)} per second`),
    ),
  );
  let frame;
  const pause = () => {
    frame = void cancelAnimationFrame(frame);
    toggle.textContent = "Play";
  };
  const advance = (last) => (now) => {
    const time = Math.min(view.moment.time + Math.min((now - (last ?? now)) / 1000, 0.25) * speed.value, run.end);
    frame = requestAnimationFrame(advance(now));
    view.seek({ time });
    if (time >= run.end) pause();
  };
  const play = () => {
    if (view.moment.time >= run.end) view.seek({ time: 0 });
    frame = requestAnimationFrame(advance());
    toggle.textContent = "Pause";
  };
  const toggle = element(
    "button",
    { type: "button", class: "play", onclick: () => (frame ? pause() : play()) },
    "Play",
  );
  const stepper = (text, label, by) =>
    element("button", { type: "button", "aria-label": label, title: label, onclick: () => step(by) }, text);
  const slider = element("input", {
    type: "range",
    max: sliderSteps,
    "aria-label": "Time",
    oninput: () => view.seek({ time: (slider.value / sliderSteps) * run.end }),
  });
  const clock = element("span", { class: "clock" });
  view.followMoment(() => {
    const { time, event } = view.moment;
    if (event !== undefined) pause();
    slider.value = (time / run.end) * sliderSteps;
    clock.textContent = at(time) + (event === undefined ? "" : `, after event ${event}`);
  });
  const buttons = [stepper("‹", "Previous event", -1), toggle, stepper("›", "Next event", 1)];
  return element("div", { class: "player" }, element("span", { class: "buttons" }, buttons), speed, slider, clock);
}
