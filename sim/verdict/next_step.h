// Decides whether the clients of a run stop, or continue so that `recovery` can be decided.
#pragma once

#include <functional>
#include <string>

#include "sim/verdict/findings.h"

namespace seedbed::verdict {

struct Overload {
  std::string sign;              // How the run shows that the servers work, but too slowly; or "".
  bool sustains_itself = false;  // Only a lower load can end it.
};

/// Call this when the clients are due to stop. They continue if `calm` has grown in the result.
/// `diagnose` may take a second run, so it is called only if the service has not recovered.
detail::Extension next_step(const Case& c, const std::function<Overload()>& diagnose);

/// Whether the service works again, even if its recovery time has not passed. The later half of the
/// operations after the faults must show it, and these must be at least `sample` operations.
bool works_again(const Case& c, std::size_t sample);
/// If the latest of the operations that began after this time show that the service works, this
/// returns since when it has.
std::optional<Time> serves_again(const Case& c, Time after);

/// Clients that fail over stay with a server that works, so they may never notice a broken one.
/// Returns the servers that they should be sent to.
std::vector<NodeId> servers_to_try(const Case& c);

}  // namespace seedbed::verdict
