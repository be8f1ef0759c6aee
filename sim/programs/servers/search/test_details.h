// What a sweep needs to tell the failures of a test apart.
#pragma once

#include "sim/explore/run_details.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Adds the lines that the test has printed, and its longest hold.
void add_test_details(const Run& run, RunDetails& details);

}  // namespace seedbed::servers
