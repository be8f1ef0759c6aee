// The outputs that are written while a run goes on: its trace, its spans, and the logs, system
// calls and data of real programs.
#pragma once

#include <string>

#include "sim/host/run_costs.h"
#include "sim/run/run.h"
#include "tools/cli/run/run_options.h"

namespace seedbed::cli {

bool has_streams(const RunOptions& options);
RunOptions without_streams(RunOptions options);

struct Streamed {
  std::string cores;   // The lines about core files.
  std::string errors;  // A line for each output that could not be written.
};
/// Runs it to its end, and writes those outputs meanwhile.
Streamed run_streaming(const RunOptions& options, const RunFiles& files, Run& run,
                       host::RunCosts& costs, bool repeated);

}  // namespace seedbed::cli
