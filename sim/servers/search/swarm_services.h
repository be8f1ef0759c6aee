// The everyday faults that a swarm draws for real servers: deployments, broken connections, and
// kills in the middle of a request.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/explore/swarm_draws.h"
#include "sim/run/scenario.h"

namespace seedbed::detail {

/// Whether the scenario has services or test commands.
bool is_application(const Scenario& scenario);

/// Returns `count` entries of `chaos` for the time between the warm-up and `duration`, unless
/// `without` names their faults.
std::vector<std::string> draw_everyday_faults(const Scenario& scenario, Duration duration,
                                              int count, std::span<const std::string> without,
                                              const SwarmDraws& draws);

}  // namespace seedbed::detail
