// Mouse, touch and keyboard input for the diagram. The wheel without a modifier scrolls the page as usual.

/** `select` receives the clicked item, and `hover` the item under the pointer and its position. */
export function follow(canvas, diagram, view, { select, hover }) {
  const pointers = new Map();
  let moved = 0;
  const place = (x) =>
    (x - canvas.getBoundingClientRect().left - diagram.gutter) / (diagram.width - diagram.gutter - 8);

  canvas.addEventListener(
    "wheel",
    (event) => {
      const sideways = Math.abs(event.deltaX) > Math.abs(event.deltaY);
      if (!event.ctrlKey && !event.metaKey && !sideways) return;
      event.preventDefault();
      if (sideways) view.move(event.deltaX / diagram.width);
      else view.zoom(Math.exp(Math.min(Math.max(event.deltaY, -100), 100) / 200), place(event.clientX));
    },
    { passive: false },
  );

  canvas.addEventListener("pointerdown", (event) => {
    canvas.setPointerCapture(event.pointerId);
    pointers.set(event.pointerId, event.clientX);
    if (pointers.size === 1) moved = 0;
    diagram.isHeld = true;
  });
  canvas.addEventListener("pointermove", (event) => {
    const before = [...pointers.values()];
    if (!pointers.has(event.pointerId)) {
      const box = canvas.getBoundingClientRect();
      const [x, y] = [event.clientX - box.left, event.clientY - box.top];
      if (event.pointerType === "mouse") hover(diagram.near(x, y), x, y);
      return;
    }
    const step = event.clientX - pointers.get(event.pointerId);
    moved += Math.abs(step);
    pointers.set(event.pointerId, event.clientX);
    if (moved < 4) return;
    if (pointers.size === 1) {
      view.move(-step / (diagram.width - diagram.gutter - 8));
    } else {
      const now = [...pointers.values()];
      const spread = ([a, b]) => Math.max(Math.abs(a - b), 20);
      view.zoom(spread(before) / spread(now), place((now[0] + now[1]) / 2));
    }
  });
  const end = (event) => {
    pointers.delete(event.pointerId);
    diagram.isHeld = pointers.size > 0;
    diagram.redraw();
  };
  canvas.addEventListener("pointerup", (event) => {
    end(event);
    if (moved >= 4) return;
    const box = canvas.getBoundingClientRect();
    select(diagram.near(event.clientX - box.left, event.clientY - box.top));
  });
  canvas.addEventListener("pointercancel", end);
  canvas.addEventListener("pointerleave", () => hover({}));
  canvas.addEventListener("dblclick", (event) => view.zoom(0.3, place(event.clientX)));
}
