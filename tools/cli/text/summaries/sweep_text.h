// The results of a sweep, as text.
#pragma once

#include <string>

#include "sim/report/sweep/sweep_report.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

inline constexpr std::size_t kMostLinesOfGroup = 4;  // Of those that set a failure apart.

/// Its check, its fingerprint, its number of seeds and its status, without a line break.
std::string group_title(const FailureGroup& group);
/// One failure signature, ending with the command that replays it.
std::string group_text(const SweepReport& report, const FailureGroup& group);
/// Offers `seedbed debug` for the first unexpected failure of real servers, or returns "".
std::string debug_line(const SweepReport& report);
/// The seeds that are undecided or did not finish, with a blank line after each entry.
std::string open_seeds_text(const SweepReport& report);
/// A line for each scenario, if there are several.
std::string scenario_lines(const SweepReport& report, bool with_passes);
std::string server_lines(const SweepSummary& summary);
/// The number of runs with each outcome, and the verdict.
std::string totals_text(const SweepReport& report);

/// The output of `--verbose`.
std::string sweep_text(const SweepReport& report);

}  // namespace seedbed::cli
