// The operations of the workload `commands` are its commands, and a driver must exit with code 0
// even if its requests fail. A target that the commands meet is in doubt if their requests miss it.
#pragma once

#include <string>

#include "sim/run/run.h"

namespace seedbed::servers {

/// Returns "" unless they miss the target of this check.
std::string why_requests_miss(const Run& run, std::string_view check);

}  // namespace seedbed::servers
