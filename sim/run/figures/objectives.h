// Measures a run against the objectives of its scenario's `slo:`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed {

struct MeasuredObjective {
  Objective objective;
  std::optional<std::int64_t> value;
  std::string why_not;  // Why there is no value.
  bool applies = true;  // An objective for recovery does not apply to a run without faults.
};

/// Requires a run that reached its end.
std::vector<MeasuredObjective> measure_slo(const Run& run);

}  // namespace seedbed
