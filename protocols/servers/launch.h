// What a server or an adapter is started with: its machine, its command line and its environment.
#pragma once

#include <cstdint>

#include "protocols/servers/cluster.h"
#include "protocols/servers/parameters.h"
#include "sim/external/machine/options.h"
#include "sim/external/running_program.h"

namespace seedbed::servers {

struct Launch {
  external::MachineOptions machine;
  external::ProgramOptions program;
};

/// The node runs `command` if it is a server, and `client` otherwise. Throws CannotRun if the
/// scenario lacks that, or if this machine lacks something that `needs` lists.
Launch launch_of(const Parameters& parameters, const Cluster& cluster, NodeId node,
                 std::uint64_t seed, bool checks_health);
/// The same for the command `install` on a server. It does not depend on the clients.
Launch installation_of(const Parameters& parameters, Cluster cluster, NodeId node);

}  // namespace seedbed::servers
