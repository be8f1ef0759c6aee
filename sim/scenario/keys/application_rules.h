// The rules between the keys of a scenario that concern services and test commands.
#pragma once

#include "sim/run/scenario.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/keys/draft.h"

namespace seedbed::detail {

/// Completes the workload `commands`. It must be called before the clients are counted.
void settle_commands(const Cursor& workload, WorkloadConfig& config);

/// It must be called after the defaults for real programs have been chosen.
void settle_application(const Cursor& root, Draft& draft);

}  // namespace seedbed::detail
