// The completed sagas that lack the effect of a step, or have it twice.
#pragma once

#include <span>

#include "protocols/saga/server.h"
#include "sim/workload/metrics/write_counts.h"
#include "sim/world/world.h"

namespace seedbed::saga {

/// Counts from the participants' journals. `participants` has null for a server
/// that is down, whose steps cannot be verified.
metrics::WriteCounts count_in_journals(const History& history,
                                       std::span<const Server* const> participants);

void count_writes(const World& world, metrics::WriteCounts& counts);

}  // namespace seedbed::saga
