// A server that loses a watched key in a fault answers as if it had compacted the key's history.
#pragma once

#include <string>

#include "sim/run/run.h"

namespace seedbed::servers {

/// Describes a compaction that nothing but a fault explains, or returns "".
std::string why_history_is_lost(const Run& run);

}  // namespace seedbed::servers
