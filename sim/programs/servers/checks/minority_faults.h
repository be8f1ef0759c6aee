// The evidence for `promise.interruption`: when did faults hit only a minority of a cluster?
#pragma once

#include <vector>

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"
#include "sim/verdict/declared.h"
#include "sim/verdict/evidence.h"

namespace seedbed::servers {

/// Returns nothing unless the scenario makes that promise.
std::vector<verdict::MinorityFault> minority_faults(const Run& run, const ServerJournal& journal,
                                                    const verdict::Disturbances& record);
void add_promise_of_majority(const Run& run, std::vector<verdict::DeclaredPromise>& all);

}  // namespace seedbed::servers
