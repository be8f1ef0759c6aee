// What a swarm varies about the workload and the actions of real programs.
#pragma once

#include <span>
#include <string>
#include <utility>
#include <vector>

#include "sim/explore/swarm_draws.h"
#include "sim/run/scenario.h"

namespace seedbed::detail {

/// Returns keys of the workload, each with its values as `Parameter::swarm` lists them. A program
/// may not support every shape of request, so a key that the scenario has changed is not among
/// them.
std::vector<std::pair<std::string_view, std::string>> program_workload_draws(
    const WorkloadConfig& workload, const SwarmDraws& draws);

/// The names of the declared actions that this seed runs.
std::vector<std::string> draw_action_names(const Scenario& scenario,
                                           std::span<const std::string> without,
                                           const SwarmDraws& draws);
/// Returns the entry of `chaos` that repeats this action.
std::string draw_action_entry(const Scenario& scenario, Duration duration, const std::string& name,
                              const SwarmDraws& draws);

}  // namespace seedbed::detail
