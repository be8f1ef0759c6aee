// Servers that change their program, and links with their own ends and bandwidth.
#include "sim/world/world.h"

namespace seedbed {

void World::replace_prototype(NodeId n, std::shared_ptr<const ProcessBase> prototype, ServiceId s) {
  if (is_traitor(n)) return;  // Its Byzantine behaviour has taken the place of its program.
  SEEDBED_ASSERT(&prototype->type() == &this->prototype(n, s).type(),
                 "server {} cannot change its class", n.value);
  const std::uint32_t number = number_of(std::move(prototype));
  service(node(n), s).prototype = number;
}

void World::move_link(std::size_t index, std::span<const NodeId> from, std::span<const NodeId> to) {
  LinkConfig& link = config_.network.links.at(index);
  link.from = link.to = std::vector<bool>(std::size_t{nodes()} + 1);
  for (const NodeId n : from) link.from.at(n.value) = true;
  for (const NodeId n : to) link.to.at(n.value) = true;
  network_.reconfigure(config_.network);
}

Duration LinkLayer::transmit(World& w, const Site& from, NodeId to, const PayloadHeader& header) {
  Time& uplink = from.node.uplink_free;
  Time sent = uplink = std::max(w.now(), uplink) + w.network_.transmission(from.id, header.bytes);
  if (const std::uint64_t rate = w.network_.bandwidth_of_link(from.id, to, header.type->id)) {
    Time& link = w.links_.free_at_[{from.id, to}];
    const Uint128 ns = Uint128{header.bytes} * 8 * 1'000'000'000 / rate;
    constexpr Uint128 kLatest = Uint128{1} << 61;
    const Uint128 done = static_cast<Uint128>(std::max(sent, link).count()) + ns;
    sent = link = Time{} + Duration(static_cast<std::int64_t>(std::min(done, kLatest)));
  }
  if (w.network_.has_overlays() && sent > w.now()) w.note_backlog(sent);
  return sent - w.now();
}

Time LinkLayer::busy_until(NodeId from) const {
  Time latest;
  for (auto link = free_at_.lower_bound({from, kNobody});
       link != free_at_.end() && link->first.first == from; ++link)
    latest = std::max(latest, link->second);
  return latest;
}

}  // namespace seedbed
