// Quotes a server's own account of an outage, if that server is still running.
#pragma once

#include <vector>

#include "sim/run/result.h"

namespace seedbed::servers {

/// Adds the end of one server's log to the first failure that reports a lack of service. Notes
/// quote the servers that have exited or never served.
void quote_log_of_outage(const Run& run, std::vector<CheckOutcome>& outcomes);

/// Returns whether that server is running, and the end of its log, on further lines.
std::string log_of_member(const World& world, NodeId member);

}  // namespace seedbed::servers
