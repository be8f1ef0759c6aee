// Gives the servers of a design their components.
#pragma once

#include "sim/run/run.h"

namespace seedbed::detail {

void add_design_servers(Run& run);
/// Makes the server boot its components in this version. An ideal service stays as it is.
void upgrade_design_server(Run& run, NodeId server, const ServerVersion& version);

/// Whether the invariant is about replicas, which the scenario neither has nor asks for.
bool is_for_another_form(const Scenario& scenario, const InvariantInfo& invariant);

}  // namespace seedbed::detail
