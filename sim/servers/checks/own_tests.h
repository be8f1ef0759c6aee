// The checks that come from the user's own tests of real servers: assertions and test commands.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::detail {

/// Adds one outcome for each assertion and each command, and those of `assertions` and `commands`.
void add_own_test_outcomes(const Run& run, std::vector<CheckOutcome>& outcomes);

/// Returns Result::goals.
std::vector<std::pair<std::string, bool>> goals_of(const Run& run);

}  // namespace seedbed::detail
