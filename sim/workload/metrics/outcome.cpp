#include "sim/workload/metrics/outcome.h"

namespace seedbed::metrics {

Outcome outcome_of(const Operation& op) {
  if (op.completion == Completion::kOk) return Outcome::kSucceeded;
  if (op.refused && op.function == "read") return Outcome::kUnavailable;
  if (op.completion == Completion::kInfo) return Outcome::kUnknown;
  return can_be_rejected(op) && !op.refused && !op.timed_out ? Outcome::kRejected
                                                             : Outcome::kUnavailable;
}

OutcomeCounts count_outcomes(std::span<const Operation> operations) {
  OutcomeCounts counts;
  for (const Operation& op : operations) {
    switch (outcome_of(op)) {
      case Outcome::kSucceeded: ++counts.succeeded; break;
      case Outcome::kRejected: ++counts.rejected; break;
      case Outcome::kUnavailable: ++counts.unavailable; break;
      case Outcome::kUnknown: ++counts.unknown; break;
    }
  }
  return counts;
}

}  // namespace seedbed::metrics
