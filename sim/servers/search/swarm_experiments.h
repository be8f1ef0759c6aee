// Deals the table of experiments out to the seeds of a swarm.
//
// Each lane of the table is a ring in a fixed order, and a seed takes the rows that follow those of
// the previous seed. So any range of seeds takes rows without replacement and covers the basic
// faults at once, while a seed still determines its run, whatever sweep or shard it is part of.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/explore/swarm_faults.h"
#include "sim/run/experiment_tally.h"
#include "sim/servers/search/pilot.h"

namespace seedbed::detail {

/// Returns nothing for the seeds that get a random schedule instead.
std::optional<SwarmExperiments> draw_experiments(const Scenario& scenario, const Pilot& pilot,
                                                 std::uint64_t seed,
                                                 std::span<const std::string> without);
/// `scenario` is the one from which the swarm has drawn that of the run.
ExperimentTally tally_experiments(const Scenario& scenario, const Pilot& pilot, const Run& run);
/// Returns the faults of a random schedule that could not affect these servers.
std::vector<std::string> faults_without_effect(const Scenario& scenario, const Pilot& pilot);
/// Throws CannotRun if the promise leaves a swarm nothing to do.
void require_faults(const Scenario& scenario);

}  // namespace seedbed::detail
