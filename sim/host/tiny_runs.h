// Runs a seed of a swarm together with its tiny worlds (sim/explore/tiny_worlds.h), as one job.
#pragma once

#include <cstdint>
#include <functional>
#include <span>

#include "sim/explore/run_row.h"
#include "sim/host/workplace.h"
#include "sim/scenario/settings.h"

namespace seedbed::host {

/// Returns the row of `seed`, or that of its first tiny world that fails, with `tiny_seed` set. A
/// tiny world adds no evidence for a pass, so one that is undecided changes nothing.
RunRow run_with_tiny_worlds(const Scenario& scenario, std::span<const Setting> pinned,
                            std::uint64_t seed, Workplace& place,
                            const std::function<RunRow(std::uint64_t seed)>& run);

}  // namespace seedbed::host
