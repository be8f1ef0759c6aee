// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/idle_faults.h"  // IWYU pragma: export
#include "sim/run/evaluation/recovery.h"     // IWYU pragma: export
#include "sim/run/evaluation/run_case.h"     // IWYU pragma: export
#include "sim/run/figures/figures.h"         // IWYU pragma: export

namespace seedbed {

inline CheckOutcome check_progress(const Run& run, const std::vector<Operation>& operations) {
  return detail::RunCase(run, operations).outcome_of(verdict::kProgress);
}
inline CheckOutcome check_recovery(const Run& run, const std::vector<Operation>& operations) {
  return detail::RunCase(run, operations).outcome_of(verdict::kRecovery);
}

}  // namespace seedbed
