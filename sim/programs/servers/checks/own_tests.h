// The checks that come from the user's own tests of real servers: assertions and test commands.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::servers {

class ApplicationCase;

/// Adds one outcome for each assertion and each command, and those of `assertions` and `commands`.
void add_own_test_outcomes(const Run& run, const ApplicationCase& application,
                           std::vector<CheckOutcome>& outcomes);

/// Returns Result::goals.
std::vector<std::pair<std::string, bool>> goals_of(const Run& run);
/// A built-in check gives up its name to an assertion that has it.
void yield_names_to_assertions(const Run& run, std::vector<CheckOutcome>& outcomes);

}  // namespace seedbed::servers
