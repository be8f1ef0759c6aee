// A server that loses a watched key in a fault answers as if it had compacted the key's history.
#pragma once

#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::detail {

/// Makes the check `events` unknown if nothing but a fault explains a compaction.
void doubt_lost_history(const Run& run, const std::vector<Operation>& operations,
                        std::vector<CheckOutcome>& outcomes);

}  // namespace seedbed::detail
