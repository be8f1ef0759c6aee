// Tells a seed whose real programs cannot boot from a scenario in which they never can.
#pragma once

#include <cstdint>
#include <string>

#include "sim/explore/run_row.h"
#include "sim/run/scenario.h"

namespace seedbed::host {

/// Runs the scenario, as it is written, with a few seeds after `seed` until one does not throw
/// CannotRun.
bool boots_with_other_seeds(const Scenario& scenario, std::uint64_t seed);

/// The undecided row of a seed that could not boot.
RunRow row_without_boot(Job job, std::string message);

}  // namespace seedbed::host
