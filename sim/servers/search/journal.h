// Decides which experiments come next.
//
// Each row has a price. It is an estimate of its cost, and rises with each try of the row itself,
// of its trigger and of its file. So the search goes broad before deep, and then repeats rows, each
// time with another seed. The next row is the cheapest one of the family that has spent the least.
// Every second place of a hand is reserved for urgent rows while there are any: those that failed
// in an earlier sweep, those that are new since then, and the basic faults.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/experiment_journal.h"
#include "sim/explore/sweep_plan.h"
#include "sim/servers/search/pilot.h"

namespace seedbed::detail {

/// The journal deals only the shard's rows, and those that they lead to.
std::unique_ptr<ExperimentJournal> make_journal(const Scenario& scenario, const Pilot& pilot,
                                                Shard shard);

/// Returns the experiments of a seed that runs outside a sweep, or nothing for a random schedule.
/// Consecutive seeds take consecutive rows of the pilot's table, and each takes some basic ones.
std::optional<std::vector<std::string>> experiments_of_seed(const Scenario& scenario,
                                                            const Pilot& pilot, std::uint64_t seed);

}  // namespace seedbed::detail
