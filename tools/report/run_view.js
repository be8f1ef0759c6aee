// The body of a run's report. It leads with the picture that fits the failure.

import { keepInAddress } from "./address.js";
import { ClusterView } from "./cluster.js";
import { element } from "./dom.js";
import { evidencePicture } from "./evidence.js";
import { Explorer } from "./explorer.js";
import { logPanels } from "./logs.js";
import { largestLosses } from "./losses.js";
import { Output } from "./output.js";
import { hasCalls } from "./sequence.js";
import { timeSeries } from "./series.js";
import { story } from "./story.js";

/** Returns the time at which the node logs open: the fault that is most likely to matter. */
function decisiveTime(run) {
  const writes = run.lead?.evidence?.writes;
  const fault = writes && largestLosses(writes, run.faults)[0]?.fault;
  if (!run.violation || fault) return fault?.from ?? 0;
  if (run.lead.kind === "safety") return run.violation.at_s;
  return run.faults.findLast(({ from }) => from <= run.violation.at_s)?.from ?? run.violation.at_s;
}

/** Renders into `root`, which must be in the document, and returns the explorer. A sweep numbers its `failure`. */
export function showRun(root, run, failure) {
  const output = run.output.lines.length > 0 ? new Output(run, decisiveTime(run)) : undefined;
  const showEvent = (event) => explorer.showEvent(event);
  const showMoment = (moment) => {
    if (!output) return explorer.showMoment(moment);
    output.scrollTo(moment.at_s);
    output.root.scrollIntoView({ block: "nearest" });
  };
  const evidence = evidencePicture(run.lead?.evidence, run.faults, showMoment);
  const chartsLead = !evidence && (run.lead ? run.lead.kind === "liveness" : run.operations.length > 0);
  const charts = element("section", { class: chartsLead && "picture series" });
  const diagram = element("section", { class: !evidence && !chartsLead && "picture" });
  const logs = run.conflict && logPanels(run, showEvent);
  const trace = story(run, showEvent);
  const cluster = run.cluster.servers.length > 1 && element("section", { class: "cluster" });
  const parts =
    evidence || chartsLead
      ? [!run.violation && cluster, evidence ?? charts, output?.root, trace, cluster, diagram, evidence && charts]
      : [!run.violation && cluster, logs, diagram, cluster, output?.root, trace, charts];
  const traceLeads = hasCalls(run.why) || run.why.interleaving;
  root.replaceChildren(...new Set([traceLeads && trace, ...parts].filter(Boolean)));
  const explorer = new Explorer(diagram, run, root);
  timeSeries(charts, run, explorer.view, chartsLead);
  const clusterView = cluster ? new ClusterView(cluster, run, explorer) : undefined;
  keepInAddress(explorer, clusterView, failure);
  return explorer;
}
