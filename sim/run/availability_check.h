// The check `availability`: a given fraction of all operations succeeded.
#pragma once

#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed {

/// Requires `Scenario::availability`. A rejected compare-and-set or an aborted transaction is no
/// success, as in Maelstrom.
CheckOutcome check_availability(const Run& run, const std::vector<Operation>& operations);

}  // namespace seedbed
