// Chooses the number of servers of a swarm's seed.
#pragma once

#include <cstdint>

#include "sim/base/rng.h"
#include "sim/run/scenario.h"

namespace seedbed::detail {

/// Returns whether nothing in the scenario depends on how many servers there are.
bool may_resize(const Scenario& scenario);
/// Prefers small clusters, which need the fewest faults to break, and run fastest.
std::uint32_t draw_nodes(const Protocol& protocol, bool is_episode, Rng rng);

}  // namespace seedbed::detail
