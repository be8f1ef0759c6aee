// Presents requests as operations, so that the engine's objectives and rules apply to them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/run/run.h"
#include "sim/verdict/evidence.h"

namespace seedbed::servers {

/// Returns the name of the node's service, or else its own.
std::string service_at(const Run& run, NodeId node);

/// Returns the requests of a route during `duration`, including those that got no connection.
std::vector<Operation> requests_as_operations(const Run& run, std::string_view route);
/// Returns all requests to servers, except failovers: refused connections after which the caller
/// tried another instance. Only a server's failure counts as one, and not an error that a test may
/// provoke, such as a duplicate key.
std::vector<Operation> requests_to_servers(const Run& run);
/// Returns those of them that the test commands have sent.
std::vector<Operation> requests_of_commands(const Run& run);
/// Returns the requests that show whether each server has recovered: those of the test commands
/// with their failovers, and those with which a service has called the instances of another.
std::vector<Operation> requests_for_recovery(const Run& run, bool needs_one_server);
/// Adds the single requests of the rounds of the workload `http`, and what they show of each
/// server.
void add_rounds(const Run& run, bool needs_one_server, verdict::Evidence& evidence);

}  // namespace seedbed::servers
