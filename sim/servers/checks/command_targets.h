// The operations of the workload `commands` are its commands, and a driver must exit with code 0
// even if its requests fail. A target that the commands meet is in doubt if their requests miss it.
#pragma once

#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::detail {

void doubt_targets_of_commands(const Run& run, std::vector<CheckOutcome>& outcomes);

}  // namespace seedbed::detail
