// Makes a sweep report only the failures that its printed commands repeat.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

#include "sim/host/listener.h"
#include "sim/report/sweep/sweep_report.h"

namespace seedbed::cli {

/// Finds the document in the output of `run --json`. Warnings and the output of a plugin may
/// surround it, but its top level is not indented.
nlohmann::json result_in(const std::string& output);

/// Runs the command of each group's shortest run, in up to `processes` processes. A failure that
/// does not repeat becomes unknown, in the store and in the summary to which the report points.
void confirm_failures(const host::SweepReport& report, ResultStore& store, SweepSummary& summary,
                      unsigned processes, host::Listener& listener);

}  // namespace seedbed::cli
