// Draws the cluster at one moment as SVG. It changes only the elements that differ from the last frame.

import { layOutCluster } from "./cluster_layout.js";
import { svg } from "./dom.js";

const clientRow = 34;
const mostInFlight = 400;
const mostNamedInFlight = 16;

const clipped = (text, most) => (text.length > most ? `${text.slice(0, most - 1)}…` : text);
const xy = ({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`;

/** Returns a point between the edges of two circles, to the right of the direct line by `beside`. */
function along(from, to, radius, share, beside = 0) {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const [dx, dy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const way = radius + share * Math.max(length - 2 * radius, 0);
  return { x: from.x + dx * way - dy * beside, y: from.y + dy * way + dx * beside };
}

/** An arrow that `bends` avoids the servers between its ends. */
function arrowPath(from, to, radius, bends) {
  const via = along(from, to, 0, 0.5, Math.hypot(to.x - from.x, to.y - from.y) * (bends ? 0.2 : 0.05));
  const [start, end] = [from, to].map((server) => along(server, via, radius + 1, 0));
  const head = Math.min(radius / 2 + 1, 8);
  const wings = [-1, 1].map((side) => along(end, via, head, 0, (side * head) / 2));
  return `M${xy(start)}Q${xy(via)} ${xy(end)}M${xy(wings[0])}L${xy(end)}L${xy(wings[1])}`;
}

function setIfChanged(target, name, value) {
  if (target.getAttribute(name) !== value) target.setAttribute(name, value);
}

export class ClusterPicture {
  #layers = Object.fromEntries(["cells", "servers", "clients", "flight"].map((name) => [name, svg("g", {})]));
  #paths = Object.fromEntries(["links", "cuts", "arrows"].map((name) => [name, svg("path", { class: name })]));
  #drawn = [];

  /** `select` is called with { server } or { message }. */
  constructor(run, cluster, ring, select) {
    Object.assign(this, { run, cluster, ring });
    this.clients = run.nodes.filter((_, lane) => lane >= run.servers);
    const { cells, servers, clients, flight } = this.#layers;
    this.root = svg("svg", { role: "img", "aria-label": "The cluster; the table has the same facts" });
    this.root.append(cells, ...Object.values(this.#paths), clients, flight, servers);
    this.root.addEventListener("click", ({ target }) => {
      const { server, message } = target.closest("[data-server], [data-message]")?.dataset ?? {};
      if (server ?? message) select(server ? { server: Number(server) } : { message: Number(message) });
    });
  }

  resize(width) {
    const height = this.cluster.names.length <= 5 ? 300 : 400;
    this.size = { width, height };
    this.root.setAttribute("width", width);
    this.root.setAttribute("height", height + (this.clients.length > 0 ? clientRow : 0));
    this.sides = undefined;
  }

  #layOut(sides) {
    const { cells, points, distance } = layOutCluster(this.run.cluster, sides, this.ring, this.size);
    this.points = points;
    this.radius = Math.min(Math.max(distance / 3.2, 2), 17);
    this.#drawn = [];
    this.#layers.cells.replaceChildren(
      ...cells.flatMap(({ x, y, width, height, label, isSide }) => [
        svg("rect", {
          class: isSide ? "side" : "place",
          x: x + 3,
          y: y + 3,
          width: width - 6,
          height: height - 6,
          rx: 8,
        }),
        svg("text", { class: "note", x: x + 11, y: y + 19 }, width > 90 ? clipped(label, width / 7) : ""),
      ]),
    );
    this.#layers.servers.replaceChildren(...points.map((_, server) => svg("g", { "data-server": server })));
    this.pointOfLane = this.run.nodes.map((name) => points[this.cluster.numbers.get(name)]);
    const gap = this.size.width / this.clients.length;
    this.#layers.clients.replaceChildren(
      ...this.clients.flatMap((name, i) => {
        const [x, y] = [(i + 0.5) * gap, this.size.height + clientRow / 2];
        this.pointOfLane[this.run.servers + i] = { x, y };
        const box = svg("rect", { class: "client", x: x - 4, y: y - 4, width: 8, height: 8 });
        return [box, svg("text", { class: "note", x: x + 7, y: y + 4 }, gap > 36 ? name : "")];
      }),
    );
  }

  #drawServer(server, { name, condition, side }, { colour, text }, marks) {
    const { radius } = this;
    const caption =
      condition === "up" ? text : [condition === "absent" ? "not started" : condition, text].join(" ").trim();
    const look = `server ${condition} ${marks}`;
    const key = [look, colour, caption, side].join();
    if (this.#drawn[server] === key) return;
    this.#drawn[server] = key;
    const group = this.#layers.servers.children[server];
    group.setAttribute("class", look);
    group.setAttribute("transform", `translate(${xy(this.points[server])})`);
    group.replaceChildren(
      svg("title", {}, `${name} ${caption}`),
      svg("circle", { r: radius, style: `--colour: ${colour}` }),
      ...(radius >= 11 ? [svg("text", { class: "name", y: 4 }, clipped(name, 12))] : []),
      ...(radius >= 13 ? [svg("text", { class: "caption", y: radius + 14 }, clipped(caption, 16))] : []),
    );
  }

  #drawFlight(messages, selected) {
    const { timeline } = this.run;
    const taken =
      this.radius >= 13 ? this.points.flatMap(({ x, y }) => [0, this.radius + 16].map((dy) => ({ x, y: y + dy }))) : []; // By labels.
    const marks = messages.slice(0, mostInFlight).flatMap(({ message, progress, isDropped }) => {
      const [from, to] = [timeline.from[message], timeline.to[message]].map((lane) => this.pointOfLane[lane]);
      if (!from || !to) return [];
      const [head, tail] = [progress, Math.max(progress - 0.12, 0)].map((share) =>
        along(from, to, this.radius + 5, share, 6),
      );
      const name = timeline.messageName(message);
      const look = `in-flight ${isDropped ? "dropped" : ""} ${message === selected ? "selected" : ""}`;
      const isFree = taken.every(({ x, y }) => Math.abs(y - head.y) > 14 || x < head.x - 90 || x > head.x + 110);
      const label =
        messages.length <= mostNamedInFlight && isFree && head.x < this.size.width - 7 * name.length && taken.push(head)
          ? name
          : "";
      return svg(
        "g",
        { class: look, "data-message": message },
        svg(
          "title",
          {},
          `${name} from ${timeline.nodes[timeline.from[message]]} to ${timeline.nodes[timeline.to[message]]}`,
        ),
        svg("path", { d: `M${xy(tail)}L${xy(head)}` }),
        svg("circle", { cx: head.x, cy: head.y, r: 3.5 }),
        svg("text", { x: head.x + 6, y: head.y - 4 }, label),
      );
    });
    this.#layers.flight.replaceChildren(...marks);
  }

  /** `arrows` and `cuts` are pairs of servers. `marksOf` returns a server's further classes. */
  draw({ servers, colours, arrows, cuts, messages, marksOf, selectedMessage }) {
    const sides = servers.map(({ side }) => side);
    if (String(sides) !== this.sides) this.#layOut(sides);
    this.sides = String(sides);
    const { points, radius } = this;
    for (const [i, server] of servers.entries()) this.#drawServer(i, server, colours[i], marksOf(i));
    const edges = this.run.cluster.edges ?? [];
    const crosses = ([a, b]) => sides[a] !== sides[b];
    const lines = (pairs) => pairs.map(([a, b]) => `M${xy(points[a])}L${xy(points[b])}`).join("");
    const heads = (pairs) => pairs.map(([a, b]) => arrowPath(points[a], points[b], radius, crosses([a, b]))).join("");
    const isCut = ([a, b]) => cuts.some(([from, to]) => (from === a && to === b) || (from === b && to === a));
    setIfChanged(this.#paths.links, "d", lines(edges.filter((edge) => !crosses(edge) && !isCut(edge))));
    setIfChanged(this.#paths.cuts, "d", lines(edges.filter(crosses)) + heads(cuts));
    setIfChanged(this.#paths.arrows, "d", heads(arrows));
    this.#drawFlight(messages, selectedMessage);
  }
}
