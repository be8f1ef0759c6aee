// Says in the application's terms what a fault has done to it.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "sim/run/run.h"

namespace seedbed::servers {

/// Returns a sentence for a slow start, and for each of these fault records that concerns the time
/// or single requests.
std::vector<std::string> describe_causes(const Run& run, std::span<const std::size_t> faults);

}  // namespace seedbed::servers
