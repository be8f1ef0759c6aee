// Test commands that run in the image of a service.
#pragma once

#include "sim/run/scenario.h"
#include "sim/scenario/forms/cursor.h"

namespace seedbed::servers {

/// Applies `workload.service`. Without a folder or a command, this has to unpack the image.
void settle_commands_in_image(const Cursor& workload, Scenario& scenario);

}  // namespace seedbed::servers
