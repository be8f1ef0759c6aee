// Tells an instance that is broken from a standby, which refuses requests by design.
#pragma once

#include <set>
#include <vector>

#include "sim/run/run.h"

namespace seedbed::detail {

/// Returns the servers that have refused a connection, and are no standbys: before the first fault,
/// they listened on that port, and so did another instance of their service.
std::set<NodeId> servers_that_must_listen(const Run& run);

/// Removes the requests that their server may refuse as a standby. Those of a route stay if no
/// instance refused one before the first fault, and either several served one by then, or the
/// scenario has `serving: all`.
void keep_requests_of_every_instance(const Run& run, std::vector<Operation>& requests);

}  // namespace seedbed::detail
