// Chooses the picture for the evidence of a failed history check.

import { operationBars } from "./bars.js";
import { dependencyCycles } from "./cycle.js";
import { lostWrites } from "./losses.js";
import { rowsOfObjects, savable } from "./save.js";

/** Returns nothing if there is nothing to draw. `show` is called with a time and a node, and may be missing. */
export function evidencePicture(evidence, faults, show) {
  if (!evidence) return undefined;
  const { cycles, writes, bars } = evidence;
  const withData = (figure, name, objects) => savable(figure, name, () => rowsOfObjects(objects));
  if (cycles.length > 0) return withData(dependencyCycles(evidence), "cycle", cycles.flat());
  if (writes) return withData(lostWrites(evidence, faults, show), "lost writes", writes.lost);
  const timed = bars.map(({ begin, end, ...bar }) => ({ ...bar, begin_s: begin.at_s, end_s: end?.at_s }));
  return bars.length > 0 ? withData(operationBars(evidence, faults, show), "operations", timed) : undefined;
}
