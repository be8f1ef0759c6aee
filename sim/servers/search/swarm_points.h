// The faults of a swarm that follow from a pilot run of real servers: kills and stalls before their
// system calls, and outages in proportion to their failover time.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/explore/swarm_draws.h"
#include "sim/servers/search/pilot.h"

namespace seedbed::detail {

/// Returns the names of the faults that cannot affect these servers.
std::vector<std::string> faults_without_effect(const Scenario& scenario, const Pilot& pilot);

/// Returns entries of `chaos:` that have none of the faults in `without`.
std::vector<std::string> draw_piloted_faults(const Scenario& scenario, Duration duration,
                                             const Pilot& pilot,
                                             std::span<const std::string> without,
                                             std::span<const std::string> actions,
                                             const SwarmDraws& draws);

}  // namespace seedbed::detail
