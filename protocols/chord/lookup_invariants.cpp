#include "protocols/chord/lookup_invariants.h"

#include <algorithm>

#include "sim/check/handled_event.h"

namespace seedbed::chord {

namespace {

bool precedes_key(const Node& node, NodeId other, Id key) {
  const Circle& circle = node.circle();
  return other != node.self() &&
         circle.distance(node.id(), circle.id_of(other)) < circle.way(node.id(), key);
}

/// A node without successors is its own.
bool is_successor(const Node& node, NodeId other) {
  const std::vector<NodeId>& list = node.successors();
  return list.empty() ? other == node.self() : std::ranges::count(list, other) > 0;
}

void check_hop(const HandledEvent<Node>& event, Id key, Hop hop) {
  if (!hop.node) return;
  const Node& node = event.process;
  event.require(precedes_key(node, hop.node, key) != hop.is_owner,
                "routed a key to an owner that precedes it, or to a hop that does not");
  event.require(!hop.is_owner || is_successor(node, hop.node),
                "named an owner that is not in its successor list");
}

}  // namespace

void Routing::after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report) {
  const HandledEvent<Node> event{servers, n, node, report};
  if (const auto* ask = event.handled<AskNext>()) {
    const Next* next = event.expect_sent<Next>(event.sender());
    if (next != nullptr) check_hop(event, ask->key, {next->node, next->is_owner});
  } else if (const auto* find = event.handled<Find>()) {
    for (const auto& [to, m] : servers.sent<Found>()) check_hop(event, find->key, {m->owner, true});
    for (const auto& [to, m] : servers.sent<Find>()) check_hop(event, find->key, {to, false});
  }
}

void LookupsFollowRoutes::after(const Servers<Node>& servers, NodeId n, const Node& node,
                                Report& report) {
  const HandledEvent<Node> event{servers, n, node, report};
  const Id join_key = node.circle().plus(node.id(), 1);  // A join may begin at any node.
  for (const auto& [to, m] : servers.sent<AskNext>()) {
    event.require(m->key == join_key || precedes_key(node, to, m->key),
                  "asked a node that does not precede the key");
  }
  for (const auto& [to, m] : servers.sent<Find>()) {
    event.require(precedes_key(node, to, m->key), "asked a node that does not precede the key");
  }
  if (event.handled<Overdue>() != nullptr) return;  // It may repeat an earlier Ping.
  const Next* named = event.handled<Next>();
  for (const auto& [to, m] : servers.sent<Ping>()) {
    if (m->number == 0) continue;
    event.require((named && named->is_owner && named->node == to) || is_successor(node, to),
                  "took a node for the owner that no route has named");
  }
}

}  // namespace seedbed::chord
