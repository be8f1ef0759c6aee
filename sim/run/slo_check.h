// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/run_case.h"  // IWYU pragma: export
#include "sim/run/figures/objectives.h"   // IWYU pragma: export

namespace seedbed {

inline CheckOutcome check_slo(const Run& run) {
  return detail::RunCase(run, run.world().history().operations()).outcome_of(verdict::kSlo);
}

}  // namespace seedbed
