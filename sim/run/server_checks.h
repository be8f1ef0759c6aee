// The checks that apply only to real servers.
#pragma once

#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/world/history.h"

namespace seedbed {

/// Appends to the outcomes of all other checks, and may turn a pass among them into `unknown`.
void add_server_outcomes(const Run& run, const std::vector<Operation>& operations,
                         std::vector<CheckOutcome>& outcomes);

}  // namespace seedbed
