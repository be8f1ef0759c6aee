// Forwarding header that keeps the old include path working.
#pragma once

#include "sim/run/evaluation/run_case.h"  // IWYU pragma: export

namespace seedbed {

inline CheckOutcome check_availability(const Run& run, const std::vector<Operation>& operations) {
  return detail::RunCase(run, operations).outcome_of(verdict::kAvailability);
}

}  // namespace seedbed
