// Some schedulers make up for each period that they have missed. After a skip by a year, they would
// compute for hours, so the experiments must not skip far while such a program runs.
#pragma once

#include "sim/world/world.h"

namespace seedbed::servers {

/// Skips hours and then days, and returns whether the servers become much busier than before. They
/// must report their points. The world is of no use for a verdict afterwards.
bool catches_up_on_timers(World& world);

}  // namespace seedbed::servers
