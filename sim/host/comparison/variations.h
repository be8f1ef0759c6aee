// Builds the rows of `bench`: each scenario with each combination of the values in its `compare:`
// key and in the options.
#pragma once

#include <vector>

#include "sim/host/comparison/bench_row.h"
#include "sim/host/drivers/stored_runs.h"

namespace seedbed::host {

/// A comparison is a sweep over variations of its scenarios.
struct ComparisonOptions : SweepOptions {
  std::vector<std::string> vary;      // "nodes=3,5,7"
  std::vector<std::string> measures;  // One column each; if empty, all of the protocol's.
};

/// Throws BadInput if a combination is not a valid scenario. Loads no plugins. A row keeps its
/// published results only if it will be compared with them.
std::vector<BenchRow> rows_of(const ComparisonOptions& options);

}  // namespace seedbed::host
