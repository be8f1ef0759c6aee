// The check `durability` for plugins, with the workloads whose own checks cannot see a lost write.
// The built-in models have invariants for that, and real servers have server_checks.h.
#pragma once

#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed {

bool checks_lost_writes(const Scenario& scenario);
CheckOutcome check_lost_writes(const Run& run, const std::vector<Operation>& operations);

}  // namespace seedbed
