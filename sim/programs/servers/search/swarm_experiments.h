// Turns experiments into the settings of one seed of a swarm.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/explore/swarm_faults.h"
#include "sim/programs/servers/search/pilot.h"

namespace seedbed::servers {

/// Without `experiments`, the seed chooses some. Returns nothing if it has a random schedule.
std::optional<SwarmExperiments> draw_experiments(const Scenario& scenario, const Pilot& pilot,
                                                 std::uint64_t seed,
                                                 std::span<const std::string> without,
                                                 std::vector<std::string> experiments = {});
/// Returns the faults of a random schedule that could not affect these servers.
std::vector<std::string> faults_without_effect(const Scenario& scenario, const Pilot& pilot);
/// Throws CannotRun if the promise leaves a swarm nothing to do.
void require_faults(const Scenario& scenario);

}  // namespace seedbed::servers
