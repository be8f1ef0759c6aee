// Keeps the selection, the moment and the zoom in the page's address, so that a link or a reload restores them.

const settlingMs = 150; // Browsers limit how often a page may change its address.

const givenAddress = () => new URLSearchParams(location.hash.slice(1));

/** Returns the number of the failure that the address of a sweep's page refers to. */
export const addressedFailure = () => Number(givenAddress().get("failure") ?? 1);

/** A sweep's page has a run for each `failure`, and its address describes the one that was used last. */
export function keepInAddress(explorer, clusterView, failure) {
  const { view, timeline, diagram } = explorer;
  const restore = () => {
    if (failure && failure !== addressedFailure()) return;
    const given = givenAddress();
    const number = (name) => Number.parseFloat(given.get(name));
    const handler = timeline.event.indexOf(number("event"));
    if (handler >= 0) explorer.focusOn(handler);
    else if (number("message") in timeline.sent) explorer.select({ message: number("message") }, true);
    else if (number("time") >= 0) explorer.select({}, false);
    if (number("time") >= 0) view.seek({ time: Math.min(number("time"), view.whole.until) });
    if (number("from") < number("to")) view.show(number("from"), number("to"));
    if (given.has("all")) explorer.restrict(false);
    const chosen = ["colour", "arrows"].filter((name) => given.has(name)).map((name) => [name, given.get(name)]);
    if (chosen.length > 0) clusterView?.choose(Object.fromEntries(chosen));
  };
  const store = () => {
    const { handler, message } = diagram.selected;
    const choices = Object.entries(clusterView?.choice ?? {});
    const rounded = (time) => Number(time.toFixed(9));
    const entries = [
      failure && ["failure", failure],
      handler !== undefined && ["event", timeline.event[handler]],
      message !== undefined && ["message", message],
      (handler === undefined || view.moment.event === undefined) && ["time", rounded(view.moment.time)],
      ["from", rounded(view.from)],
      ["to", rounded(view.until)],
      explorer.relevant && !diagram.only && ["all", 1],
      ...choices,
    ];
    history.replaceState(null, "", `#${new URLSearchParams(entries.filter(Boolean))}`);
  };
  let waiting;
  const storeSoon = () => {
    clearTimeout(waiting);
    waiting = setTimeout(store, settlingMs);
  };
  restore();
  addEventListener("hashchange", restore);
  view.follow(storeSoon);
  view.followMoment(storeSoon);
  if (clusterView) clusterView.onchoice = storeSoon;
}
