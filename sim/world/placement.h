// Where the components of a design run. A component is the same service on each of its nodes, so
// its processes reach each other by node id. Clients call the one with the service id 0.
//
//   const PlacedComponent& store = ctx.placement().named("store");
//   for (const NodeId n : store.nodes) ctx.send(store.at(n), Ping{});
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/ids.h"
#include "sim/base/parameters.h"
#include "sim/base/server_set.h"

namespace seedbed {

struct Protocol;

namespace detail {

struct ComponentInfo;

/// One instance of a component.
struct PlacedComponent {
  std::string name;  // That of its kind, and a number if there are several: "shard2".
  const ComponentInfo* kind = nullptr;
  ServiceId id;
  ServerSet nodes;
  /// An ideal service has a server to itself, and its process outlives that server's crashes.
  bool is_ideal = false;
  const Protocol* replication = nullptr;  // The protocol that replicates it, if any.
  std::vector<Value> replication_parameters = {};

  Address at(NodeId node) const { return {node, id}; }
};

struct Placement {
  /// They are indexed by service id, and the instances of a kind are adjacent.
  std::vector<PlacedComponent> components;
  std::uint32_t machines = 0;  // The servers that the scenario asks for.
  std::uint32_t servers = 0;   // Those, and then one for each ideal service.
  /// A node has the first of these roles that any of its components has.
  std::vector<std::string_view> roles;

  const PlacedComponent& operator[](ServiceId id) const { return components.at(id.value); }
  const PlacedComponent& named(std::string_view name) const {
    const auto found = std::ranges::find(components, name, &PlacedComponent::name);
    SEEDBED_ASSERT(found != components.end(), "the scenario places no component '{}'", name);
    return *found;
  }
  bool is_ideal(NodeId n) const { return n.value > machines && n.value <= servers; }
  bool serves_clients(NodeId n) const { return components.front().nodes.contains(n); }
};

}  // namespace detail
}  // namespace seedbed
