// What a server or an adapter is started with: its machine, its command line and its environment.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "sim/programs/servers/faults/supervisor.h"
#include "sim/programs/servers/node/cluster.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/tracer/machine/options.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::servers {

struct Launch {
  tracer::MachineOptions machine;
  tracer::ProgramOptions program;
};

/// Throws CannotRun if the node has no command, or if this machine lacks what `needs` lists.
Launch launch_of(const Parameters& parameters, const Cluster& cluster, NodeId node,
                 std::uint64_t seed, std::span<const Upgrade> upgrades = {});
/// The same for the machine of the test commands, whose program only keeps it alive.
Launch launch_of_commands(const Parameters& parameters, const Cluster& cluster, NodeId node,
                          std::uint64_t seed, const std::string& folder);
/// Returns a job that runs the words on that machine, in the program's environment.
tracer::JobOptions job_of(const Launch& launch, std::vector<std::string> words);
/// The same for the command `install` on a server. It does not depend on the clients.
Launch installation_of(const Parameters& parameters, Cluster cluster, NodeId node);

/// Returns a relative path within the command's words, as in `-Ilib` or `classes:lib/*`, that
/// exists in the project, or "".
std::string relative_project_path(const Launch& launch);

}  // namespace seedbed::servers
