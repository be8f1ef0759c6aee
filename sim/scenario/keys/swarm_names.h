// Checks the names in the items of `swarm:`. Their settings and faults are parsed only in the runs
// that select them, and such a run leaves out whatever is invalid. Sizes and times are not checked
// here, because they may be valid together with the values that a run samples.
#pragma once

#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/keys/draft.h"

namespace seedbed {

/// The scenario must have no other errors.
void check_swarm_names(const Cursor& root, const Draft& draft);

}  // namespace seedbed
