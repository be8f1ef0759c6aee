// Finds the faults that a failure needs by running the scenario again without some of them. Every
// run starts from the first boot, so this works for real servers, which cannot be copied.
//
//   const NeededFaults found = needed_faults(finished_run, violation, [](std::size_t) {});
//   for (const std::size_t i : found.needed) finished_run.chaos().records()[i];
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "sim/run/run.h"

namespace seedbed {

struct NeededFaults {
  /// Ascending indexes into the run's fault records. The violation occurs with only these faults,
  /// and does not if any one of them is omitted as well.
  std::vector<std::size_t> needed;
  std::size_t runs = 0;
  bool is_cut_short = false;  // The runs were used up, so `needed` may have too many.
};

/// `failed` has ended with `violation`. `before_run` is told how many runs are done.
NeededFaults needed_faults(const Run& failed, const Violation& violation,
                           const std::function<void(std::size_t done)>& before_run,
                           std::size_t most_runs = SIZE_MAX);

}  // namespace seedbed
