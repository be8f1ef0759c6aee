// Search, filters and zoom above the diagram.

import { element } from "./dom.js";
import { names } from "./search.js";
import { count, seconds } from "./text.js";

/** A drop-down list of checkboxes. `changed` receives the checked items. */
function choice(title, items, changed) {
  const boxes = items.map(({ name, chosen, note }) =>
    element(
      "label",
      {},
      element("input", { type: "checkbox", value: name, checked: chosen, onchange: () => tell() }),
      name,
      note && element("span", { class: "dim" }, ` ${note}`),
    ),
  );
  const inputs = boxes.map((box) => box.firstChild);
  const tell = () => changed(new Set(inputs.filter((box) => box.checked).map((box) => box.value)));
  const all = (checked) => () => {
    for (const box of inputs) box.checked = checked;
    tell();
  };
  const list = element(
    "details",
    { class: "choice", onkeydown: (event) => event.key === "Escape" && list.removeAttribute("open") },
    element("summary", {}, title),
    element(
      "div",
      {},
      element(
        "div",
        { class: "all" },
        element("button", { type: "button", onclick: all(true) }, "All"),
        element("button", { type: "button", onclick: all(false) }, "None"),
      ),
      boxes,
    ),
  );
  addEventListener("pointerdown", (event) => list.contains(event.target) || list.removeAttribute("open"));
  return list;
}

export function controls(run, view, diagram, { search, step, restrict }) {
  const field = (label, properties) =>
    element("label", { class: "field" }, element("span", {}, label), element("input", properties));
  const button = (text, label, onclick) =>
    element("button", { type: "button", "aria-label": label, title: label, onclick }, text);

  const results = element("output", { class: "dim" });
  const find = (event) => {
    const found = search(event.target.value);
    results.textContent = found === undefined ? "" : `${count(found)} found`;
  };
  const searchField = field("Search", {
    type: "search",
    placeholder: `${names(run.timeline)[0]?.[0] ?? ""} ${run.nodes[0]} lost`.trim(),
    oninput: find,
    onkeydown: (event) => event.key === "Enter" && step(event.shiftKey ? -1 : 1),
  });

  const time = (value) => String(Number(value.toPrecision(9)));
  const moved = ({ target }) => {
    const [from, until] = [seconds(fromField.lastChild.value), seconds(untilField.lastChild.value)];
    const isTime = seconds(target.value) !== undefined;
    const problem = !isTime
      ? "Enter a time, such as 1.5 or 250ms."
      : from >= until && "“From” must be earlier than “to”.";
    complaint.textContent = problem || "";
    if (from < until) view.show(from, until);
  };
  const complaint = element("span", { class: "complaint", role: "alert" });
  const fromField = field("From", { size: "10", onchange: moved, inputmode: "decimal" });
  const untilField = field("to", { size: "10", onchange: moved, inputmode: "decimal" });
  view.follow(() => {
    complaint.textContent = "";
    const digits = Math.max(0, Math.ceil(3 - Math.log10(view.length)));
    fromField.lastChild.value = time(Number(view.from.toFixed(Math.min(digits, 9))));
    untilField.lastChild.value = time(Number(view.until.toFixed(Math.min(digits, 9))));
  });

  const nodes = run.nodes.map((name, lane) => ({ name, chosen: diagram.chosen.includes(lane) }));
  const messages = names(run.timeline).map(([name, n]) => ({ name, chosen: true, note: count(n) }));
  return element(
    "div",
    { class: "controls", role: "toolbar", "aria-label": "Diagram" },
    restrict &&
      element(
        "label",
        { class: "restrict" },
        element("input", {
          type: "checkbox",
          checked: Boolean(diagram.only),
          onchange: (e) => restrict(e.target.checked),
        }),
        " Only messages that matter",
      ),
    searchField,
    results,
    choice("Nodes", nodes, (chosen) =>
      diagram.showLanes(run.nodes.map((_, lane) => lane).filter((lane) => chosen.has(run.nodes[lane]))),
    ),
    messages.length > 0 &&
      choice("Messages", messages, (chosen) => {
        diagram.hide(new Set(messages.map(({ name }) => name).filter((name) => !chosen.has(name))));
      }),
    fromField,
    untilField,
    complaint,
    element(
      "span",
      { class: "buttons" },
      button("−", "Zoom out", () => view.zoom(2)),
      button("+", "Zoom in", () => view.zoom(0.5)),
      button("Whole run", "Show the whole run", () => view.showAll()),
    ),
  );
}
