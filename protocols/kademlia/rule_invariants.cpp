#include "protocols/kademlia/rule_invariants.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "sim/check/handled_event.h"

namespace seedbed::kademlia {

namespace {

using Handled = HandledEvent<Node>;

/// Whether the node is known as a responsive contact or as a replacement.
bool knows(const Node& node, NodeId other) {
  const Bucket* bucket = node.table().bucket(bucket_of(node.id() ^ node.space().id_of(other)));
  const auto is_other = [&](const Contact& c) { return c.node == other && !c.is_silent; };
  return bucket != nullptr && (std::ranges::any_of(bucket->contacts, is_other) ||
                               std::ranges::any_of(bucket->waiting, is_other));
}

std::vector<NodeId> closest_to(Id target, const Node& node, std::vector<NodeId> nodes,
                               std::size_t count) {
  std::ranges::sort(nodes, {}, [&](NodeId n) { return node.space().id_of(n) ^ target; });
  nodes.resize(std::min(count, nodes.size()));
  return nodes;
}

void check_found(const Handled& event, const FindNode& request) {
  const Node& node = event.process;
  const Found* found = event.expect_sent<Found>(event.servers.sender());
  if (found == nullptr) return;
  const bool has_block = request.wants_block && node.blocks().contains(request.key);
  std::vector<NodeId> known;
  for (const Bucket& bucket : node.table().buckets()) {
    for (const Contact& c : bucket.contacts) {
      if (!has_block && !c.is_silent && c.node != event.servers.sender()) known.push_back(c.node);
    }
  }
  if (found->rpc == request.rpc && found->block == has_block &&
      found->contacts == closest_to(request.target, node, std::move(known), node.parameters().k)) {
    return;
  }
  event.fail("a response does not follow from the routing table",
             fmt::format("responded to {} with {}, which does not match its routing table",
                         to_text(request), to_text(*found)));
}

void check_replicas(const Servers<Node>& servers, const std::vector<NodeId>& living, NodeId holder,
                    Report& report) {
  const Node& node = *servers[holder];
  const Time now = servers.world().clock(holder).monotonic(servers.world().now());
  for (const auto& [key, block] : node.blocks()) {
    if (block.expires - now < node.parameters().republish * 2) continue;
    const Id target = node.space().id_of_key(key);
    for (const NodeId n : closest_to(target, node, living, node.parameters().k)) {
      if (servers[n]->blocks().contains(key)) continue;
      return report.fail("a block never reaches its replicas", {n, holder},
                         fmt::format("{} is among the nodes closest to block {}, but lacks a "
                                     "replica, although {} stores the block",
                                     to_text(n), key, to_text(holder)));
    }
  }
}

}  // namespace

void RequestsAreServed::after(const Servers<Node>& servers, NodeId n, const Node& node,
                              Report& report) {
  const Handled event{servers, n, node, report};
  const NodeId sender = servers.sender();
  if (const auto* find = servers.handled<FindNode>()) {
    check_found(event, *find);
  } else if (const auto* store = servers.handled<Store>()) {
    event.expect_sent<Stored>(sender);
    const auto block = node.blocks().find(store->key);
    if (block == node.blocks().end() || block->second.expires < event.now() + store->lives) {
      event.fail("a block is not kept",
                 fmt::format("did not store block {} for its full time to live", store->key));
    }
  } else if (servers.handled<Ping>()) {
    event.expect_sent<Pong>(sender);
  } else if (!servers.handled<Found>() && !servers.handled<Stored>() && !servers.handled<Pong>()) {
    return;
  }
  report.examined();
  if (sender == n || knows(node, sender)) return;
  event.fail(
      "a sender is not recorded",
      fmt::format("received a message from {}, but did not record the sender", to_text(sender)));
}

void Converged::when_settled(const Servers<Node>& servers, Report& report) {
  std::vector<NodeId> living;
  for (NodeId n{1}; n.value <= servers.count(); ++n.value) {
    if (servers[n] != nullptr) living.push_back(n);
  }
  if (living.size() < 2) return;
  report.examined();
  for (const NodeId n : living) {
    const Node& node = *servers[n];
    const Parameters& p = node.parameters();
    if (node.client_requests() > 0) {
      report.fail("a request never ends", {n},
                  fmt::format("{} still has pending client requests ({})", to_text(n),
                              node.client_requests()));
    }
    // The default periods are an hour, which is longer than most runs.
    const Duration calm = servers.world().now() - servers.world().settled_since();
    if (calm < p.refresh * 4) continue;
    if (calm >= p.republish * 4) check_replicas(servers, living, n, report);
    const NodeId neighbour = closest_to(node.id(), node, living, 2).back();
    // A full bucket keeps its older contacts (section 2.2), however close a newer one is.
    const Bucket* bucket =
        node.table().bucket(bucket_of(node.id() ^ node.space().id_of(neighbour)));
    if (knows(node, neighbour) || (bucket != nullptr && bucket->contacts.size() == p.k)) continue;
    report.fail("a node does not know its closest neighbour", {n, neighbour},
                fmt::format("the routing table of {} lacks its closest neighbour, {}", to_text(n),
                            to_text(neighbour)));
  }
}

}  // namespace seedbed::kademlia
