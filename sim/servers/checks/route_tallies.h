// Groups the decoded requests of a run by service and route.
//
// A path may hold a name without a digit, as /users/ann does, and each name would be a route. So
// routes that differ in one segment are merged, unless there is a sign that a route is a real one:
// it recurs throughout the run, or it has always failed and no fault explains that.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/run/route_tally.h"
#include "sim/run/run.h"
#include "sim/servers/traffic/traffic.h"

namespace seedbed::detail {

/// Merges groups of at least `siblings` routes.
std::vector<RouteTally> route_tallies(const Run& run,
                                      const std::vector<const traffic::Exchange*>& exchanges,
                                      std::size_t siblings);

}  // namespace seedbed::detail
