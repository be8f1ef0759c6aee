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

/// Whether clients must help to reveal lost writes (sim/workload/witnesses.h), because neither the
/// scenario's other checks nor the protocol's own count would.
bool needs_witnesses(const Scenario& scenario);

/// Whether `exhaust` evaluates the check on the history of each schedule.
bool checks_durability_of_schedules(const Scenario& scenario);

/// Evaluates the check without regard to the other checks.
CheckOutcome check_durability(const Run& run, const std::vector<Operation>& operations);

/// Appends the check to the outcomes of the invariants and of the workload's checks.
void add_durability(const Run& run, const std::vector<Operation>& operations,
                    std::vector<CheckOutcome>& outcomes);

}  // namespace seedbed
