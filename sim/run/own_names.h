// A check that the user has defined keeps its name if a later release gives that name to a check of
// its own. Both checks are evaluated, and results call the other one "built-in NAME".
#pragma once

#include <string>
#include <string_view>

#include "sim/run/result.h"
#include "sim/run/scenario.h"

namespace seedbed::detail {

inline constexpr std::string_view kBuiltInPrefix = "built-in ";

bool has_property(const Scenario& scenario, std::string_view name);

/// Returns the name under which this scenario's results list one of the simulator's own checks.
std::string built_in_name(const Scenario& scenario, std::string_view check);
/// Whether `expect` names this check of the simulator, and not the user's of the same name.
bool expects_built_in(const Scenario& scenario, std::string_view check);
/// The same for `expect` or `check`.
bool asks_for_built_in(const Scenario& scenario, std::string_view check);

/// Renames the outcome, with its violations, if a check of the user has its name.
void yield_name(const Scenario& scenario, CheckOutcome& outcome);

}  // namespace seedbed::detail
