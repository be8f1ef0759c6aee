// Creates the servers and clients of a run, and replaces the servers that are upgraded.
#pragma once

#include <cstdint>
#include <map>
#include <span>

#include "sim/run/scenario.h"

namespace seedbed {

class Run;

namespace detail {

/// What the protocol is told before its first node boots. `groups` must outlive the result.
Deployment deployment_of(const Scenario& scenario, std::span<const std::uint32_t> groups = {});
/// Tells a server's process all that it must know before it boots.
std::unique_ptr<ProcessBase> deployed(std::unique_ptr<ProcessBase> process,
                                      const Protocol& protocol, const Deployment& deployment);

/// What a server runs until it is upgraded: the scenario's version, with the changes of its group.
ServerVersion initial_version(const Scenario& scenario, NodeId server);

void add_nodes(Run& run);

class ServerUpgrades {
 public:
  /// Carries out the upgrades that faults have asked for since the last call.
  void install(Run& run);

 private:
  std::map<NodeId, ServerVersion> versions_;  // Of the servers that have been upgraded.
  std::size_t installed_ = 0;
};

}  // namespace detail
}  // namespace seedbed
