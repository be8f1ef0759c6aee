// What a swarm varies about the actions of real servers.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/explore/swarm_draws.h"
#include "sim/run/scenario.h"

namespace seedbed::servers {

/// The names of the declared actions that this seed runs.
std::vector<std::string> draw_action_names(const Scenario& scenario,
                                           std::span<const std::string> without,
                                           const SwarmDraws& draws);
/// Returns the entry of `chaos` that repeats this action.
std::string draw_action_entry(const Scenario& scenario, Duration duration, const std::string& name,
                              const SwarmDraws& draws);

}  // namespace seedbed::servers
