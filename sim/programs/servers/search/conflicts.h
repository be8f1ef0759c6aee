// Finds the activities that may race, from the traffic of a pilot run.
#pragma once

#include <vector>

#include "sim/programs/servers/search/pilot.h"

namespace seedbed::races {

/// Returns an order for each call of each pair that touches the same data, and does not only read.
/// The likeliest ones come first.
std::vector<servers::Pilot::Order> orders_to_try(const Run& run,
                                                 std::span<const servers::Pilot::Change> changes);

}  // namespace seedbed::races
