// The timeline of a run: one line for each injected fault, change of leader and violation. Faults
// are always shown, and role changes as space allows.
//
//   fmt::print(result_stream(), "{}", timeline(run, judge(run)));
#pragma once

#include <string>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "tools/cli/text/streams.h"

namespace seedbed::cli {

std::string timeline(const Run& run, const Result& result, bool with_roles = true);
/// Returns "n1 n2", or "no node" for an empty list.
std::string join_names(const std::vector<NodeId>& nodes, const NodeNames& name);

}  // namespace seedbed::cli
