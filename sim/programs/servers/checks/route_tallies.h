// Groups the decoded requests of a run by service and route.
//
// A path may hold a name without a digit, as /users/ann does, and each name would be a route. So
// routes that differ in one segment are merged, unless there is a sign that a route is a real one:
// it recurs throughout the run, or it has always failed and no fault explains that.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "sim/programs/servers/traffic/traffic.h"
#include "sim/run/route_tally.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// The table keeps a service's real routes apart. A check can merge them sooner, because each name
/// that a fault has met would otherwise leave a sweep unknown.
inline constexpr std::size_t kSiblingsInTable = 20, kSiblingsInCheck = 4;

/// Merges groups of at least `siblings` routes.
std::vector<detail::RouteTally> route_tallies(
    const Run& run, const std::vector<const traffic::Exchange*>& exchanges, std::size_t siblings);

/// The route with wildcards, by the service and the route that it replaces.
using MergedRoutes = std::map<std::pair<std::string, std::string>, std::string>;
/// Merges only the routes with too few requests to show by themselves that they are broken.
MergedRoutes merged_rare_routes(const Run& run);

}  // namespace seedbed::servers
