#include "sim/workload/metrics/capacity.h"

#include <algorithm>

#include "sim/base/hash.h"

namespace seedbed::metrics {

Capacity capacity_of(std::span<const StepRates> steps) {
  Capacity capacity;
  std::uint64_t peak = 0;
  for (const StepRates& step : steps) {
    capacity.rate = std::max(capacity.rate, std::min(step.served, step.offered));
    peak = std::max(peak, step.offered);
  }
  capacity.at_least = std::ranges::any_of(steps, [&](const StepRates& step) {
    return step.offered == peak && Uint128{step.served} * 10 >= Uint128{step.started} * 9;
  });
  return capacity;
}

}  // namespace seedbed::metrics
