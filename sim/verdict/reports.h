// How a run ended, and what its invariants, checkers and objectives have reported. The rules decide
// what those reports are worth.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/check/verdict/verdict.h"
#include "sim/world/history.h"

namespace seedbed::verdict {

struct Ending {
  bool stopped_early = false;      // At a violation, or at something that is not simulated.
  bool is_measured = false;        // It ended as soon as its published measures had their values.
  std::string not_simulated = {};  // What a real program did, if that has stopped the run.
  std::string untaken_step = {};   // Describes the step of its schedule that was impossible.
  bool is_at_rest = true;          // Otherwise its schedule ended with a pending timer or sync.

  bool is_complete() const { return !stopped_early && !is_measured; }
};

/// What the observer of a check has found, such as a test command or the detector of deadlocks.
struct Observed {
  std::vector<Violation> violations = {};
  std::string why_undecided = {}, why_vacuous = {};
  std::string note = {};  // It qualifies a pass.
};

struct InvariantEvidence {
  std::string why_off = {};      // If this is set, not even a violation counts.
  std::string why_omitted = {};  // Why it need not hold with these settings or faults.
  std::vector<Violation> violations = {};
  bool is_liveness = false;
  bool is_at_end = false;  // It examines the final state.
  bool has_examined = true;
  bool is_coverage_assumed = false;         // It does not report whether it has examined anything.
  std::string_view vacuous_if = {};         // The reason to give if it has not.
  std::string why_skipped = {};             // Its own reason why it cannot pass.
  std::string why_not_settled = {};         // Why liveness is not due at the end of this run.
  std::optional<Duration> held_later = {};  // It held only this long after the end of the run.
  NodeId stopped_server = {};               // The protocol needs it, and no fault has removed it.
  bool has_work_left = false;               // The protocol says so.
};

struct HistoryEvidence {
  std::string why_off = {};
  std::optional<std::string> why_vacuous = {};  // It is set if the checker had nothing to examine.
  Verdict verdict = Verdict::kPass;             // The checker's own, like the next two.
  std::string note = {};
  std::vector<Violation> violations = {};
  std::string why_too_early = {};       // Why the replicas need not have converged yet.
  std::string why_no_final_reads = {};  // Why the protocol did not have to serve any.
};

/// What is known about lost writes, beyond their number.
struct LossEvidence {
  struct Example {
    Time at;  // When a read showed the loss.
    NodeId client;
    std::string text;
    std::vector<OperationId> operations;
  };
  std::optional<Example> example = {};
  std::string earlier_failure = {};  // A check that has failed, and may have the same cause.
  std::string why_too_early = {};
};

struct ObjectiveEvidence {
  std::string_view name;
  std::string target = {};
  bool is_minimum = false;
  bool applies = true;     // An objective for recovery does not apply to a run without faults.
  std::string value = {};  // It is empty if it could not be measured.
  bool is_missed = false;
  std::string why_unmeasured = {};
};

}  // namespace seedbed::verdict
