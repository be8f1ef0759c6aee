#include "sim/run/ping_pong.h"

#include <algorithm>

#include "sim/run/run.h"

namespace seedbed::detail {

void PingPong::on_milestone(Run& run, Milestone milestone) {
  constexpr std::uint32_t kMostServers = 16;
  World& world = run.world();
  if (milestone != Milestone::kRecoveryBegins || world.servers() > kMostServers) return;
  servers_ = world.servers();
  directions_.resize(std::size_t{servers_} * servers_);
  world.record_exchanges();
}

bool PingPong::on_event(Run& run, const Step& step) {
  const Exchange& exchange = run.world().exchange();
  const NodeId node = step.node, peer = exchange.sender;
  const bool is_between_servers =
      node.value - 1 < servers_ && peer.value - 1 < servers_ && peer != node;
  if (is_between_servers && std::ranges::contains(exchange.sent, peer, &Exchange::Sent::to))
    direction(node, peer) = {direction(peer, node).depth + 1, run.world().now()};
  return servers_ > 0;
}

std::optional<std::pair<NodeId, NodeId>> PingPong::long_exchange(Time since) const {
  constexpr std::uint32_t kLong = 100;
  for (std::uint32_t a = 0; a < servers_; ++a) {
    for (std::uint32_t b = a + 1; b < servers_; ++b) {
      const Direction& there = directions_[std::size_t{a} * servers_ + b];
      const Direction& back = directions_[std::size_t{b} * servers_ + a];
      if (there.depth < kLong || std::min(there.last, back.last) < since) continue;
      return std::pair(NodeId{a + 1}, NodeId{b + 1});
    }
  }
  return std::nullopt;
}

}  // namespace seedbed::detail
