// Operations that a real server has failed without an error that Seedbed could decode: those of
// adapters, and the requests of test commands that got no connection.
#pragma once

#include <vector>

#include "sim/run/run.h"

namespace seedbed::servers {

/// Returns a violation of `server_errors` for each such operation that no disturbance explains,
/// provided that there are several. An adapter's refusal may be a conflict, which its workload
/// provokes on purpose, so refusals count only while the service serves nothing at all.
std::vector<Violation> unserved_operations(const Run& run);

}  // namespace seedbed::servers
