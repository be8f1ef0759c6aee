// Prints the verdict of a run at once, and then its explanation and the commands to run next.
#pragma once

#include <string>

#include "sim/host/run_costs.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "tools/cli/run/run_options.h"

namespace seedbed::cli {

/// `cores` are the lines about core files. A `repeated` run has ended another process.
void print_verdict(const RunOptions& options, const LoadedRun& loaded, const Run& run,
                   const Result& result, const host::RunCosts& costs, const std::string& cores,
                   bool repeated);

}  // namespace seedbed::cli
