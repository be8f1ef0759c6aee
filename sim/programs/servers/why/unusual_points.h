// Tells what a server did out of the ordinary while it served the operations of a violation.
#pragma once

#include <string>
#include <vector>

#include "sim/programs/servers/why/log_excerpts.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Returns sentences about the points that the load does not usually reach, and about writes to
/// removed files. If the run has not recorded its points, this repeats it with up to `most_runs`
/// seeds, until one fails in the same way.
std::vector<std::string> describe_unusual_points(const Run& run, const LogRecorder& logs,
                                                 const Violation& violation,
                                                 std::uint64_t most_runs);

}  // namespace seedbed::servers
