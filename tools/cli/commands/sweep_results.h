// The last step of `sweep` and `merge`: writes all requested outputs and computes the exit code.
#pragma once

#include <functional>
#include <string>

#include "sim/report/sweep/sweep_report.h"
#include "tools/cli/common/command.h"

namespace seedbed::cli {

using SweepScreen = std::function<std::string(const SweepReport&)>;

struct ResultFiles {
  Output junit;
  Output summary;
  Output step_summary;  // The page of a GitHub Actions step, which other commands write too.
  Output report;
};

ResultFiles open_results(Outputs& outputs, const ResultOptions& options);

/// Prints the result and writes the files. If one cannot be written, it still writes the others
/// before throwing, because they may hold hours of work. `screen` replaces the usual text.
int write_results(const ResultOptions& options, const ResultFiles& files, const SweepReport& report,
                  ResultStore& store, const SweepScreen& screen = {});

/// Runs a sweep, and calls write_results.
int sweep_and_report(const SweepOptions& options, const ResultOptions& results,
                     const SweepScreen& screen = {});

}  // namespace seedbed::cli
