// Applies a question to each server that has to work.
#pragma once

#include <fmt/format.h>

#include "sim/verdict/findings.h"

namespace seedbed::verdict {

/// Returns the first finding of `examine` about a server that no fault has harmed.
Found first_server(const Case& c, auto examine) {
  for (NodeId n{1}; n.value <= c.evidence.servers.size(); ++n.value) {
    const Server& server = c.evidence.server(n);
    if (server.is_harmed || server.is_spare) continue;
    Found found = examine(n, server);
    if (!found) continue;
    found->message = fmt::format("{} {}", c.evidence.names(n), found->message);
    found->node = n;
    return found;
  }
  return std::nullopt;
}

}  // namespace seedbed::verdict
