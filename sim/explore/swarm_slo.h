// The objectives that hold under any faults.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <string>

#include "sim/run/slo.h"

namespace seedbed {

/// Returns the value of `slo` in a swarm. Only a limit on retries applies to every outage.
inline std::string slo_of_swarm(std::span<const Objective> slo) {
  const auto kept = std::ranges::find(slo, Objective::Metric::kAmplification, &Objective::metric);
  return kept == slo.end() ? "{}" : fmt::format("{{ {}: {} }}", kept->name(), kept->target_text());
}

}  // namespace seedbed
