// Faults that break established TCP connections, while the programs at both ends live on.
#include <algorithm>
#include <map>

#include "sim/chaos/common_fields.h"
#include "sim/chaos/selector.h"
#include "sim/interfaces/adapter.h"
#include "sim/programs/servers/faults/supervisor.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr FaultField kResetFields[] = {
    {"reset", &Fault::on, true,
     "nodes whose connections are reset, or { from, to } for those between two sets of nodes",
     "random"}};
constexpr FaultField kDropFields[] = {
    {"drop", &Fault::on, true,
     "nodes whose connections are dropped, or { from, to } for those between two sets of nodes",
     "random"},
    {"for", &Fault::lasts, false,
     "time until a segment of a dropped connection causes a reset (default: until `duration` ends)",
     "200ms..5s"}};

/// A client's sockets belong to its adapter, unless the client runs programs itself.
ServiceId service_with_sockets(const World& world, NodeId n) {
  const bool is_own = dynamic_cast<const servers::Supervisor*>(&world.prototype(n)) != nullptr;
  return is_own ? ServiceId{} : kAdapterService;
}

bool has_connection(const World& world, NodeId n, NodeId peer) {
  const ProcessBase* const process = world.process(n, service_with_sockets(world, n));
  const auto* const supervisor = dynamic_cast<const servers::Supervisor*>(process);
  return supervisor != nullptr && supervisor->is_connected_to(peer);
}

/// Returns the peers of each node that has a connection in the fault's scope, and records those
/// nodes. It does not matter which end has opened a connection.
std::map<NodeId, std::vector<NodeId>> hit_connections(World& world, Firing& firing) {
  const Scope& scope = firing.fault.on;
  const auto near = resolve(scope.link ? scope.link->from : scope.who, world, firing.rng);
  std::vector<NodeId> far;
  if (scope.link) {
    far = resolve(scope.link->to, world, firing.rng);
    firing.exact.on.link = {Selector::of(near), Selector::of(far)};
  } else {
    for (NodeId n{1}; n.value <= world.nodes(); ++n.value) far.push_back(n);
    firing.exact.on.who = Selector::of(near);
  }
  std::map<NodeId, std::vector<NodeId>> peers;
  for (const NodeId a : near) {
    for (const NodeId b : far) {
      if (has_connection(world, a, b)) peers[a].push_back(b);
      if (has_connection(world, b, a)) peers[b].push_back(a);
    }
  }
  for (const auto& [n, others] : peers) {
    firing.record.on.push_back(n);
    firing.under_way.hits.push_back({n, world.incarnation(n)});
  }
  return peers;
}

void begin_reset(World& world, Firing& firing) {
  for (const auto& [n, peers] : hit_connections(world, firing)) {
    world.inject(n, service_with_sockets(world, n), servers::ResetConnections{peers});
  }
}

void begin_drop(World& world, Firing& firing) {
  for (const auto& [n, peers] : hit_connections(world, firing)) {
    world.inject(n, service_with_sockets(world, n),
                 servers::DropConnections{peers, firing.under_way.record});
  }
}

void end_drop(World& world, const UnderWay& under_way) {
  for (const auto& [n, incarnation] : under_way.hits) {
    if (!world.is_up(n) || world.incarnation(n) != incarnation) continue;
    world.inject(n, service_with_sockets(world, n), servers::EndOfDrop{under_way.record});
  }
}

}  // namespace

constinit const FaultInfo faults::kResetConnections = {
    .name = "reset",
    .about =
        "The established TCP connections of real programs are reset at both ends, and the data in "
        "flight is lost. New connections work.",
    .source = "Toxiproxy, the toxic reset_peer",
    .fields = kResetFields,
    .begin = begin_reset,
    .needs_servers = true,
};

constinit const FaultInfo faults::kDropConnections = {
    .name = "drop",
    .about =
        "The established TCP connections of real programs fall silent, as when a firewall forgets "
        "them. After the fault, an end that sends something gets a reset, and one that only waits "
        "never learns of it. New connections work.",
    .source = "RFC 5382, NAT Behavioral Requirements for TCP, section 5",
    .fields = kDropFields,
    .begin = begin_drop,
    .end = end_drop,
    .needs_servers = true,
};

}  // namespace seedbed
