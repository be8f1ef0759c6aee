// Places the components of a design on servers, and creates their processes.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/protocol/protocol.h"
#include "sim/protocol/tolerance.h"
#include "sim/world/placement.h"

namespace seedbed::detail {

/// A service id has eight bits.
inline constexpr std::uint32_t kMostComponents = 250;

/// The form of a service. Without a protocol, it is ideal.
struct ServiceForm {
  const Protocol* protocol = nullptr;
  std::vector<Value> parameters = {};
};

/// What a scenario says about one kind of component.
struct ComponentPlan {
  std::optional<std::uint32_t> count = {};
  std::vector<NodeId> on = {};  // It is empty for all machines.
  /// The nodes per instance. By default, a service has three of `on`, and any other component all.
  std::optional<std::uint32_t> replicas = {};
  ServiceForm form = {};
  /// For a service of groups, their sizes by rising node id. By default, each machine is a group.
  std::vector<std::uint32_t> groups = {};
};

/// `plans` has one entry for each of the design's components, and clients call the one at the index
/// `called`. Instances take their nodes in turn, so that they spread evenly.
Placement place_components(const Protocol& design, std::uint32_t machines,
                           std::span<const ComponentPlan> plans, std::size_t called = 0);

/// Creates the process of a component as it is before its boot.
std::unique_ptr<ProcessBase> make_component(const PlacedComponent& component,
                                            const ComponentInfo::Settings& settings);
/// Creates what a server has in the place of a component that does not run there. Like a closed
/// port, it ignores all messages.
std::unique_ptr<ProcessBase> make_absent_component();

/// A design recovers if each component has the nodes that it needs.
faults::Tolerance design_tolerance(const Deployment& deployment, const WorldConfig& world);

}  // namespace seedbed::detail
