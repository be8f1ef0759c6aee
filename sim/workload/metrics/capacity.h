// The highest load that a system sustained in a run whose request rate changes in steps.
#pragma once

#include <cstdint>
#include <span>

namespace seedbed::metrics {

/// The rates of one step of the load, all in the same unit.
struct StepRates {
  std::uint64_t offered = 0;  // The rate that the workload specifies.
  std::uint64_t started = 0;  // The rate at which operations began, which is random around that.
  std::uint64_t served = 0;   // It exceeds both while a backlog drains.
};

struct Capacity {
  std::uint64_t rate = 0;  // It never exceeds the highest offered rate.
  bool at_least = false;   // The system was not saturated, so `rate` is only a lower bound.
  bool operator==(const Capacity&) const = default;
};

Capacity capacity_of(std::span<const StepRates> steps);

}  // namespace seedbed::metrics
