// Requests that a real server has left without a response. That is as bad as a server error.
#pragma once

#include <deque>

#include "sim/programs/servers/traffic/traffic.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// It stands in for a status, also in `with.expected_errors`.
inline constexpr std::string_view kNoStatus = "NONE";

/// Returns the HTTP requests of clients for which the server closed the connection without a whole
/// response, or for which the workload `http` waited in vain. Each has `kNoStatus`, and counts as
/// answered when its connection closed. The check `running` decides about a server that exited.
std::deque<traffic::Exchange> requests_without_response(const Run& run);

}  // namespace seedbed::servers
