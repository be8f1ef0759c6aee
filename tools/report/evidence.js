// Chooses the picture for the evidence of a failed history check.

import { operationBars } from "./bars.js";
import { dependencyCycles } from "./cycle.js";
import { lostWrites } from "./losses.js";

/** Returns nothing if there is nothing to draw. `show` is called with a time and a node, and may be missing. */
export function evidencePicture(evidence, faults, show) {
  if (!evidence) return undefined;
  if (evidence.cycles.length > 0) return dependencyCycles(evidence);
  if (evidence.writes) return lostWrites(evidence, faults, show);
  return evidence.bars.length > 0 ? operationBars(evidence, faults, show) : undefined;
}
