// The check `durability`: acknowledged writes are still there at the end of the run. This file
// gathers the promise and the evidence, and sim/verdict/durability.h decides.
#pragma once

#include <vector>

#include "sim/run/run.h"
#include "sim/run/runtime.h"

namespace seedbed {

inline constexpr ServerCheck kDurabilityCheck = {
    "durability",
    "No acknowledged write is missing at the end of the run, whatever `check:` lists. It passes "
    "only if a write from before the last crash was verified. A protocol may allow losses, as with "
    "asynchronous replication, and the result then says why. `lost_writes: forbid` accepts no such "
    "reason, and `lost_writes: allow` turns the check off."};

/// Whether the result of a scenario with a workload lists the check.
bool has_durability(const Scenario& scenario);
/// A scenario that demonstrates another violation does not have to list its consequences.
bool expects_other_than_durability(const Scenario& scenario);
/// Whether `exhaust` evaluates the check on the history of each schedule.
bool checks_durability_of_schedules(const Scenario& scenario);

/// Audits the writes, which takes about as long as a check of the history.
void add_writes(const Run& run, const std::vector<Operation>& operations, verdict::Promise& promise,
                verdict::Evidence& evidence);
/// Evaluates the check without regard to the other checks.
CheckOutcome check_durability(const Run& run, const std::vector<Operation>& operations);

}  // namespace seedbed
