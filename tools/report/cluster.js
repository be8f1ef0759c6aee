// The view of the cluster at the current moment: a picture, a table of the servers, and their logs. It names no
// protocol. A field that holds a server is an arrow, and the keys of maps are items that can be followed.

import { faultLabel } from "./bars.js";
import { byField, byItem, byRole } from "./cluster_colours.js";
import { entriesIn, itemsAt } from "./cluster_items.js";
import { ringPositions } from "./cluster_layout.js";
import { ClusterPicture } from "./cluster_picture.js";
import { Cluster, lastUpTo } from "./cluster_state.js";
import { element, table, whenResized } from "./dom.js";
import { logsAfter } from "./logs.js";
import { player } from "./player.js";
import { saveLinks } from "./save.js";
import { at, count, plural, roundDurations } from "./text.js";

const mostTableRows = 16;
const mostColumns = 4;
const mostOfferedItems = 20;
const mostKinds = 8;

const nameOfChoice = (kind, name) => (kind === "item" ? `key ${name}` : name);

export class ClusterView {
  /** Renders into `root`, which must be in the document. The explorer has the moment and the selection. */
  constructor(root, run, explorer) {
    Object.assign(this, { run, explorer, view: explorer.view, cluster: new Cluster(run) });
    const { cluster, view } = this;
    const servers = cluster.serversAt(view.moment);
    const pointers = cluster.paths.filter((path) => this.#isPointer(path));
    this.ring = pointers.length > 0 ? ringPositions(cluster) : undefined;
    this.picture = new ClusterPicture(run, cluster, this.ring, (what) => this.#select(what));
    this.colours = element("select", { onchange: () => this.#colourFrom(this.colours.value) });
    this.colours.addEventListener("focus", () => this.#offerColours());
    this.arrows = element(
      "select",
      { onchange: () => this.choose({ arrows: this.arrows.value }) },
      [...pointers, "none"].map((path) => element("option", {}, path)),
    );
    const holder = element("div", {}, this.picture.root);
    this.key = element("p", { class: "cluster-key" });
    this.facts = element("div", { class: "facts" });
    const figure = element("figure", {}, element("div", {}, holder, this.key), this.facts);
    root.replaceChildren(
      element(
        "h2",
        {},
        saveLinks(figure, "cluster", () => this.#rows()),
        "The cluster",
      ),
      player(run, view, (by) => explorer.step(by)),
      element(
        "div",
        { class: "choices" },
        element("label", {}, "Colour ", this.colours),
        pointers.length > 0 && element("label", {}, "Arrows ", this.arrows),
      ),
      figure,
    );
    this.picture.resize(holder.clientWidth);
    this.choice = {};
    this.choose({
      colour: this.#usualColour(servers),
      arrows: pointers.find((path) => cluster.declared.length === 0 || cluster.declared.includes(path)) ?? "none",
    });
    view.followMoment(() => this.draw());
    whenResized(holder, () => {
      this.picture.resize(holder.clientWidth);
      this.draw();
    });
  }

  /** Whether the field names another server in some of a few states. A list that all servers share, as of members, does not. */
  #isPointer(path) {
    const { cluster } = this;
    const values = cluster.states.slice(0, 64).flatMap((states) => {
      const spread = Array.from({ length: 16 }, (_, i) => states[Math.floor((states.length * (i + 0.5)) / 16)]);
      return spread.map((state) => cluster.fieldsOf(state?.text).get(path));
    });
    const named = new Set(values.filter((value) => cluster.serversIn(value).length > 0));
    return named.size > 1 || [...named].some((value) => !value.startsWith("["));
  }

  /** Follows the violation's item or the most widespread one, unless the protocol shows a plain field first. */
  #usualColour(servers) {
    const { cluster, run } = this;
    const [first] = cluster.declared;
    const keyed = (fields) => entriesIn(fields).filter(({ path }) => cluster.declared.includes(path));
    const subjects = (run.why.subjects?.values ?? []).map(({ value }) => value);
    const isHeld = (item) =>
      cluster.states.some((states) =>
        states.some(({ text }) => text.includes(item) && keyed(cluster.fieldsOf(text)).some((e) => e.item === item)),
      );
    const later = cluster.states[0].filter(({ at }) => at >= this.view.moment.time).slice(0, 200);
    const nearby = [...servers, ...later.map(({ text }) => ({ fields: cluster.fieldsOf(text) }))];
    const item =
      first && [...subjects, ...itemsAt(servers), ...itemsAt(nearby)].slice(0, 12).filter(Boolean).find(isHeld);
    if (item) return `item:${item}`;
    const hasRoles = cluster.statuses.some((list) => list.some(({ role }) => role));
    const differs = (path) => new Set(servers.map(({ fields }) => fields.get(path)).filter(Boolean)).size > 1;
    const plain = cluster.paths.find((path) => path !== this.ring?.path && !this.#isPointer(path) && differs(path));
    return hasRoles || !plain ? "role" : `field:${plain}`;
  }

  #offerColours() {
    const { colour } = this.choice;
    const items = itemsAt(this.cluster.serversAt(this.view.moment)).slice(0, mostOfferedItems);
    if (colour.startsWith("item:") && !items.includes(colour.slice(5))) items.unshift(colour.slice(5));
    const group = (label, kind, list) =>
      list.length > 0 &&
      element(
        "optgroup",
        { label },
        list.map((name) => element("option", { value: `${kind}:${name}` }, nameOfChoice(kind, name))),
      );
    const groups = [group("A field", "field", this.cluster.paths), group("Follow a key", "item", items)];
    this.colours.replaceChildren(element("option", { value: "role" }, "role"), ...groups.filter(Boolean));
    this.colours.value = colour;
  }

  /** An item is followed from its first appearance. */
  #colourFrom(colour) {
    this.choose({ colour });
    if (this.colouring.since) this.view.seek(this.colouring.since);
  }

  /** `colour` is "role", "field:PATH" or "item:KEY", and `arrows` is a path or "none". */
  choose(choice) {
    const { colour, arrows } = Object.assign(this.choice, choice);
    const [, kind, name] = /^(field|item):(.*)$/s.exec(colour) ?? [];
    this.colouring = kind === "field" ? byField(name) : kind ? byItem(this.cluster, name) : byRole(this.run.roles);
    this.colourName = kind ? nameOfChoice(kind, name) : "role";
    this.item = kind === "item" ? name : undefined;
    this.arrows.value = arrows;
    this.#offerColours();
    this.draw();
    this.onchoice?.();
  }

  #select({ server, message }) {
    const { timeline } = this.run;
    if (message !== undefined) return this.explorer.select({ message }, true);
    this.picked = server;
    const { time, event } = this.view.moment;
    const handler = timeline.handlerAt(time, event, [this.cluster.names[server]]);
    const isOwn = handler >= 0 && timeline.node[handler] === this.cluster.lanes[server];
    if (isOwn && timeline.covers(timeline.at[handler], time)) this.explorer.select({ handler }, true);
    else this.draw();
  }

  draw() {
    const { cluster, run } = this;
    const { moment } = this.view;
    const { handler, message } = this.explorer.diagram.selected;
    const acting = run.timeline.event[handler] === moment.event ? run.nodes[run.timeline.node[handler]] : undefined;
    const accused = run.violation && moment.time >= run.violation.at_s - 1e-9 ? run.violation.nodes : [];
    const servers = cluster.serversAt(moment);
    const colours = this.colouring(servers, moment);
    const arrows = servers.flatMap(({ fields }, from) => {
      const [to] = cluster.serversIn(fields.get(this.choice.arrows));
      return to === undefined || to === from ? [] : [[from, to]];
    });
    const cuts = lastUpTo(cluster.cuts, moment)?.links ?? [];
    const marksOf = (i) =>
      `${servers[i].name === acting ? "acting" : ""} ${accused.includes(servers[i].name) ? "accused" : ""}`;
    const messages = cluster.messagesAt(moment);
    this.picture.draw({ servers, colours, arrows, cuts, messages, marksOf, selectedMessage: message });
    this.#drawKey(colours, { arrows, cuts, messages });
    this.#drawFacts(servers, acting, accused);
  }

  #drawKey(colours, { arrows, cuts, messages }) {
    const { cluster, run, ring } = this;
    const { moment } = this.view;
    const kinds = [...Map.groupBy(colours, ({ kind }) => kind)].filter(([kind]) => kind).slice(0, mostKinds);
    const swatch = ([kind, all]) =>
      element(
        "span",
        { class: "dot-key", style: `--colour: ${all[0].colour}` },
        `${kind.slice(0, 30)} (${count(all.length)})`,
      );
    const isRecorded = run.timeline.covers(moment.time, moment.time) || cluster.samples.length === 0;
    const sampled = lastUpTo(cluster.samples, moment);
    const lanes = cluster.lanes.filter((lane) => lane >= 0).length;
    const faults = run.faults.filter(({ from, until }) => from <= moment.time && moment.time < until);
    const remarks = [
      this.choice.colour === "role" &&
        colours.some(({ kind, text }) => kind !== text) &&
        "The number is the epoch, which ranks the servers of one role, as a term does.",
      this.item !== undefined &&
        "A server has seen the key if a map of its state had it before, or a message brought it. That does not say whether it still stores the item.",
      run.violation?.nodes.some((name) => cluster.numbers.has(name)) &&
        moment.time >= run.violation.at_s - 1e-9 &&
        "A red ring marks a server of the violation.",
      ring && `Clockwise by ${ring.path}.`,
      arrows.length > 0 && `An arrow leads to the first server in ${this.choice.arrows}.`,
      cuts.length > 0 && "A dashed arrow is a link that is cut.",
      messages.length > 0 && "A dot is a message in flight, and magenta if it will be dropped.",
      faults.length > 0 &&
        `Active faults: ${[...new Set(faults.map(faultLabel).map((label) => label.slice(0, 60)))].join(", ")}.`,
      !isRecorded &&
        `No messages are recorded here${sampled ? `, and the fields were sampled at ${at(sampled.at, 1e-3)}` : ""}.`,
      isRecorded &&
        lanes < cluster.names.length &&
        `Messages are recorded for ${lanes} servers${sampled ? `; the fields of the others were sampled at ${at(sampled.at, 1e-3)}` : ""}.`,
      cluster.names.length < run.cluster.all_servers &&
        `It shows ${cluster.names.length} of ${count(run.cluster.all_servers)} servers.`,
    ];
    const title = element("b", {}, `${at(moment.time)}${kinds.length > 0 ? `, ${this.colourName}:` : "."} `);
    this.key.replaceChildren(title, ...kinds.map(swatch), remarks.filter(Boolean).join(" "));
  }

  /** Returns a heading and a row for each of these servers. */
  #table(servers, paths, all) {
    const varies = (name) => this.cluster.statuses.some((list) => list.some((status) => status[name]));
    this.columns ??= ["role", "term"].filter(varies);
    const isSplit = all.some(({ side }) => side > 0);
    const row = (server) => [
      server.name,
      server.condition,
      ...(isSplit ? [server.side + 1] : []),
      ...this.columns.map((name) => (server.condition === "up" || server.condition === "paused" ? server[name] : "")),
      ...paths.map((path) => server.fields.get(path) ?? ""),
    ];
    return [
      [
        "server",
        "condition",
        ...(isSplit ? ["side"] : []),
        ...this.columns.map((name) => name.replace("term", "epoch")),
        ...paths,
      ],
      ...servers.map(row),
    ];
  }

  #rows() {
    const { moment } = this.view;
    const servers = this.cluster.serversAt(moment);
    return this.#table(servers, this.cluster.paths, servers).map((row, i) => [
      i === 0 ? "time_s" : moment.time,
      ...row,
    ]);
  }

  #drawFacts(servers, acting, accused) {
    const { cluster, run } = this;
    const { moment } = this.view;
    const wanted = [servers[this.picked], ...servers.filter(({ name }) => name === acting || accused.includes(name))];
    const chosen = new Set([...new Set([...wanted.filter(Boolean), ...servers])].slice(0, mostTableRows));
    const coloured = /^field:(.*)$/s.exec(this.choice.colour)?.[1];
    const first = cluster.declared.length > 0 ? cluster.declared : cluster.paths.slice(0, mostColumns);
    const paths = [...new Set([...first, coloured ?? first[0]])].filter(Boolean);
    const [headings, ...rows] = this.#table(
      servers.filter((server) => chosen.has(server)),
      paths,
      servers,
    );
    const event = moment.event ?? run.timeline.event[run.timeline.handlerAt(moment.time)];
    const hasLogs = run.timeline.covers(moment.time, moment.time) && servers.length <= mostTableRows;
    const key = JSON.stringify([headings, rows, this.item, hasLogs && run.logs.changes.length > 0 && event]);
    if (this.shown === key) return;
    this.shown = key;
    // Of a map, only the followed key fits.
    const brief = (text) => {
      const entries = this.item === undefined ? [] : entriesIn([["", text]]);
      const own = entries.find(({ item }) => item === this.item);
      if (!text.startsWith("[") || entries.length === 0) return roundDurations(text);
      return own
        ? `${own.value}${entries.length > 1 ? ` (and ${plural(entries.length - 1, "other key")})` : ""}`
        : plural(entries.length, "other key");
    };
    const cell = (value) => element("span", { title: value }, brief(String(value)));
    const parts = [
      table(
        headings,
        rows.map((row) => row.map(cell)),
      ),
      rows.length < servers.length && element("p", { class: "dim" }, "Click a server to add it to this table."),
      hasLogs && logsAfter(run, event, moment.time),
    ];
    this.facts.style.setProperty("--room", `${Math.max(24, 56 / paths.length)}ch`);
    this.facts.replaceChildren(...parts.filter(Boolean));
  }
}
