// Decides which experiments come next.
//
// The three lists of experiments.h take turns. Each goes through its rows in rounds, so the two
// short ones repeat theirs. A round begins with the severe outages, and otherwise takes a random
// row of the kind that has had the fewest tries, long ones later. Rows that fail or keep missing
// skip rounds. Before all of these come the rows that test a promise, and in each boot one that
// failed in an earlier sweep.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/experiment_journal.h"
#include "sim/explore/sweep_plan.h"
#include "sim/programs/servers/search/pilot.h"

namespace seedbed::servers {

/// The journal deals only the shard's rows, and those that they lead to.
std::unique_ptr<detail::ExperimentJournal> make_journal(const Scenario& scenario,
                                                        const Pilot& pilot, Shard shard);

/// Returns the experiments of a seed that runs outside a sweep, or nothing for a random schedule.
std::optional<std::vector<std::string>> experiments_of_seed(const Scenario& scenario,
                                                            const Pilot& pilot, std::uint64_t seed);

}  // namespace seedbed::servers
