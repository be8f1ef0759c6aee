// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/durability.h"  // IWYU pragma: export
#include "sim/run/evaluation/run_case.h"    // IWYU pragma: export
#include "sim/run/extension.h"              // IWYU pragma: export

namespace seedbed {

inline void add_durability(const Run& run, const std::vector<Operation>& operations,
                           std::vector<CheckOutcome>& outcomes) {
  if (!has_durability(run.scenario())) return;
  outcomes.push_back(detail::RunCase(run, operations).durability_after(outcomes));
}

}  // namespace seedbed
