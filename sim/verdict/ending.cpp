// Finds runs that ended before they had shown what their scenario asks.
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

Found stopped_run(const Case& c) {
  const Ending& ending = c.evidence.ending;
  if (!ending.stopped_early) return std::nullopt;
  return Finding{ending.not_simulated.empty()
                     ? "the run stopped at a violation"
                     : "the run stopped at something that is not simulated"};
}

Found measured_run(const Case& c) {
  if (!c.evidence.ending.is_measured) return std::nullopt;
  return Finding{"the run ended as soon as its measures were taken"};
}

Found incomplete_run(const Case& c) {
  return c.evidence.ending.is_measured ? measured_run(c) : stopped_run(c);
}

Found unsimulated_call(const Case& c) { return because(c.evidence.ending.not_simulated); }

Found untaken_step(const Case& c) { return because(c.evidence.ending.untaken_step); }

}  // namespace seedbed::verdict
