// What tells apart the bugs that a search of real servers has found.
#pragma once

#include "sim/explore/run_details.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Sets RunDetails::faults, and drops the later failures that a dead server explains.
void add_failure_details(const Run& run, const Result& result, RunDetails& details);

}  // namespace seedbed::servers
