// The output of `seedbed why` for real servers: the faults of a run, and which of them it needs.
#pragma once

#include <string>

#include "sim/run/run.h"

namespace seedbed::cli {

/// Runs the scenario of `failed` again with fewer faults. `command` replays the original run.
void print_needed_faults(const Run& failed, const Violation& violation, const std::string& command,
                         bool json, std::size_t most_runs);

}  // namespace seedbed::cli
