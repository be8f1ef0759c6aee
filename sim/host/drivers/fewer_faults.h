// Repeats a failing experiment with fewer faults. That shortens its command, and keeps needless
// faults out of its fingerprint (sim/explore/results/failure_identity.h).
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/explore/run_row.h"
#include "sim/explore/runtime_search.h"
#include "sim/host/worker.h"

namespace seedbed::host {

/// The last of the row's experiments has failed. Returns the simplest run that fails in the same
/// way, with the row's outcomes. Without `search`, it only omits earlier experiments.
RunRow with_fewer_faults(RunRow row, Workplace& place, const detail::RuntimeSearch* search,
                         const std::function<RunRow(const std::vector<std::string>&)>& run);

}  // namespace seedbed::host
