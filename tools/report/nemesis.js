// Turns the nemesis operations of a recorded history into faults.

const endings = /^(stop|heal|resume|restart|boot|start$)/;

function ends(name, value, fault) {
  if (name === "boot") return fault.detail === value;
  if (name === "resume") return fault.name === "pause";
  if (name === "start" || name === "restart") return fault.name === "kill";
  return name.startsWith("stop-") ? name === `stop-${fault.name}` : true;
}

/**
 * A bare :start begins a fault if the history also has a bare :stop; otherwise it restarts a killed process. A fault
 * that is never ended has no duration.
 */
export function faultsOf(nemesis) {
  const startBegins = nemesis.some(({ name }) => name === "stop");
  const faults = [];
  let open = [];
  for (const { name, value, at_s } of nemesis) {
    if (endings.test(name) && !(name === "start" && startBegins)) {
      const ended = open.filter((fault) => ends(name, value, fault));
      for (const fault of ended) fault.until = at_s;
      open = open.filter((fault) => !ended.includes(fault));
      continue;
    }
    const detail = value.length <= 24 ? value : "";
    const fault = { name: name === "start" ? "nemesis" : name.replace(/^start-/, ""), detail, nodes: [], from: at_s };
    // Jepsen records each nemesis operation twice: when it is invoked and when it completes.
    if (name !== "crash" && open.some((other) => other.name === fault.name)) continue;
    faults.push(Object.assign(fault, { until: at_s }));
    open.push(fault);
  }
  return faults;
}
