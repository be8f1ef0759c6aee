// The resource limits that a traced process sees.
#pragma once

#include <sys/resource.h>

#include "sim/tracer/kernel/process.h"

namespace seedbed::external {

/// Returns the limit that the process has set, or else the one with which every program starts.
rlimit resource_limit(const TracedProcess& process, int resource);

}  // namespace seedbed::external
