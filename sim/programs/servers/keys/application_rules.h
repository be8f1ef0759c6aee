// The rules between the keys of a scenario that concern real servers.
#pragma once

#include "sim/run/scenario.h"
#include "sim/scenario/forms/cursor.h"
#include "sim/scenario/keys/draft.h"

namespace seedbed::servers {

/// It must be called after the defaults for real programs have been chosen.
void settle_application(const Cursor& root, Draft& draft);

}  // namespace seedbed::servers
