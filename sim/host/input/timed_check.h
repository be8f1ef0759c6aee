// Keeps the time limit of `seedbed check` in every phase.
//
// Searches poll SearchBudget::expired and stop by themselves. Parsing and the passes without a
// search do not, so the check runs on a thread that is abandoned if it overruns the limit.
#pragma once

#include <chrono>
#include <functional>

#include "sim/check/history/check_report.h"

namespace seedbed::host {

using Check = std::function<CheckReport(const CheckOptions&)>;

/// Returns the report of `check`, or throws its exception. If the check overruns `limit` by a
/// twentieth, or by 20 ms if that is more, the verdict is unknown, unless a failure was already
/// certain. `check` may then run until the process exits, so it must own all that it uses.
CheckReport check_within(std::chrono::nanoseconds limit, CheckOptions options, Check check);

}  // namespace seedbed::host
