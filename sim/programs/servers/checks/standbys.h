// Tells an instance that is broken from a standby, which refuses requests by design.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/run/run.h"
#include "sim/verdict/evidence.h"

namespace seedbed::servers {

/// Returns whether `workload.standbys` names the server, or nothing without that key.
std::optional<bool> is_stated_standby(const Run& run, NodeId server);
/// Fills in Server::declined for the instances of each service that has several.
void count_declined_calls(const Run& run, verdict::Evidence& evidence);

/// It is `never` for a run without faults.
Time time_of_first_fault(const Run& run);

/// Returns the servers that have refused a connection, and are no standbys: before the first fault,
/// they listened on that port, and so did another instance of their service.
std::set<NodeId> servers_that_must_listen(const Run& run);

using RouteOfServer = std::pair<NodeId, std::string_view>;
/// Returns the routes to which one of several instances has responded only with 4xx since the
/// faults, although its service never did before them.
std::set<RouteOfServer> routes_that_turned_away(const Run& run);

/// Removes the requests that their server may fail as a standby. Those of a route stay if none
/// failed before the first fault, and the route had been served by several instances or by the only
/// one. One of several is enough for a server that responds with 500, must listen and does not, or
/// has not been called since the faults. With `serving: all`, the route need not have been served.
void keep_requests_of_every_instance(const Run& run, std::vector<Operation>& requests);

}  // namespace seedbed::servers
