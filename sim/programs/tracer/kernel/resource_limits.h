// The resource limits that a traced process sees.
#pragma once

#include <sys/resource.h>

#include "sim/programs/tracer/kernel/process.h"

namespace seedbed::tracer {

/// Returns the limit that the process has set, or else the one with which every program starts.
rlimit resource_limit(const TracedProcess& process, int resource);

}  // namespace seedbed::tracer
