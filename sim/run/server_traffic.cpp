#include "sim/run/server_traffic.h"

#include <algorithm>
#include <bit>
#include <string>

#include "sim/run/run.h"

namespace seedbed::detail {

namespace {

std::uint64_t hash_of_state(const ProcessBase& process) {
  std::string text;
  process.text(text);
  StateHasher hasher({});
  process.identify(hasher);
  return hash_of(hash_text(text), hasher.hash());
}

/// Adds the exchange of the last event, which happened on this server.
void count_traffic(const World& world, NodeId server, ServerTraffic& own) {
  constexpr std::uint64_t kFirstHashed = 8;
  const Exchange& exchange = world.exchange();
  const auto leaves = [&](const Exchange::Sent& sent) { return sent.to != server; };
  if (std::ranges::any_of(exchange.sent, leaves)) {
    own = {world.incarnation(server), true, true};
    return;
  }
  if (own.incarnation != world.incarnation(server)) {
    own = {world.incarnation(server), own.has_ever_sent};
  }
  if (!exchange.sender || exchange.sender == server || !world.is_up(server)) return;
  if (exchange.sender.value > world.servers()) {
    ++own.from_clients;
    return;
  }
  ++own.from_servers;
  own.follows_peers |= !world.is_synced(server);
  // Hashing takes time, so it is left to a server that stays silent, and becomes ever rarer.
  if (own.follows_peers || !std::has_single_bit(own.from_servers)) return;
  if (own.has_sent && (own.from_servers < kFirstHashed || own.from_clients == 0)) return;
  const std::uint64_t state = hash_of_state(*world.process(server));
  own.follows_peers = own.state.value_or(state) != state;
  own.state = state;
}

}  // namespace

std::span<const ServerTraffic> TrafficCounter::of(const Run& run) {
  const auto* const counter = run.monitors().find<TrafficCounter>();
  return counter != nullptr ? counter->traffic_ : std::span<const ServerTraffic>{};
}

bool TrafficCounter::on_event(Run& run, const Step& step) {
  if (step.node.value - 1 < run.world().servers())
    count_traffic(run.world(), step.node, traffic_[step.node.value - 1]);
  return true;
}

}  // namespace seedbed::detail
