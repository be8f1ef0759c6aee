// Keeps a run from passing beside a note that reports bad news.
#pragma once

#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::detail {

/// Turns the run's typed notes into outcomes, one for each type. They remain notes of the result if
/// the scenario allows them, or if a check has failed, which they may merely follow from.
void add_bad_news(const Run& run, std::vector<CheckOutcome>& outcomes, Result& result);

}  // namespace seedbed::detail
