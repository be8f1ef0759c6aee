// Finds out whether an invariant was violated, and whether its silence shows anything.
#include "sim/verdict/findings.h"

namespace seedbed::verdict {

Found invariant_turned_off(const Case& c) { return because(c.evidence.invariant.why_off); }

Found violated_invariant(const Case& c) {
  if (c.evidence.invariant.violations.empty()) return std::nullopt;
  return Finding{.message = "", .violations = c.evidence.invariant.violations};
}

Found omitted_invariant(const Case& c) { return because(c.evidence.invariant.why_omitted); }

Found invariant_without_server(const Case& c) {
  const NodeId n = c.evidence.invariant.stopped_server;
  if (!n) return std::nullopt;
  return Finding{.message = c.evidence.names(n) + " has stopped, although no fault removed it",
                 .node = n};
}

Found liveness_not_due(const Case& c) {
  if (!c.evidence.invariant.is_liveness) return std::nullopt;
  if (!c.evidence.conditions.has_recovery_phase)
    return Finding{"the scenario has no recovery phase (`calm`)"};
  if (!c.evidence.ending.is_complete()) return incomplete_run(c);
  return because(c.evidence.invariant.why_not_settled);
}

/// A longer run might have ended in a violation.
Found unfinished_work(const Case& c) {
  const InvariantEvidence& invariant = c.evidence.invariant;
  const bool is_open = invariant.is_at_end && invariant.has_examined && invariant.has_work_left;
  return is_open ? skipped_invariant(c) : std::nullopt;
}

Found skipped_invariant(const Case& c) { return because(c.evidence.invariant.why_skipped); }

Found final_state_not_reached(const Case& c) {
  return c.evidence.invariant.is_at_end ? stopped_run(c) : std::nullopt;
}

Found no_final_state(const Case& c) {
  if (!c.evidence.invariant.is_at_end) return std::nullopt;
  if (c.evidence.ending.is_measured || c.evidence.ending.is_at_rest) return measured_run(c);
  return Finding{"the schedule ends while a timer or a sync is pending"};
}

Found vacuous_invariant(const Case& c) {
  if (c.evidence.invariant.has_examined) return std::nullopt;
  return stopped_run(c).value_or(Finding{std::string(c.evidence.invariant.vacuous_if)});
}

}  // namespace seedbed::verdict
