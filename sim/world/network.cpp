#include "sim/world/network.h"

#include <algorithm>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/clear_out.h"
#include "sim/world/relief.h"

namespace seedbed {

static bool squeezes(const Overlay& o) { return o.kind == Overlay::Kind::kBandwidth; }

/// Whether a message between these nodes has the direction.
static bool goes(detail::Direction direction, NodeId from, NodeId to, std::uint32_t servers) {
  if (direction == detail::Direction::kAny) return true;
  return (direction == detail::Direction::kFromClient ? from : to).value > servers;
}

/// Other overlays count their messages in keeper_of and in transmission.
static bool changes_fates(const Overlay& o) {
  return !squeezes(o) && o.kind != Overlay::Kind::kHold && o.kind != Overlay::Kind::kReplay;
}

static bool has_queues(const NetworkConfig& config) {
  const auto is_limited = [](const LinkConfig& link) { return link.bandwidth.has_value(); };
  return config.bandwidth != 0 || config.streams || std::ranges::any_of(config.links, is_limited);
}

Network::Network(const NetworkConfig& config, std::uint64_t seed, std::uint32_t servers)
    : config_(config),
      seed_(hash_of(seed, hash_text("network"))),
      servers_(servers),
      topology_(Topology::make(config.topology, servers, hash_of(seed, hash_text("topology")))),
      routed_(config.topology.routed()) {
  if (config.topology.kind == TopologyKind::kRegions) {
    const auto& places = config.topology.regions->places;
    for (std::size_t i = 0; i < places.size(); ++i) {
      place_of_.insert(place_of_.end(), places[i].nodes, static_cast<std::uint16_t>(i));
    }
    SEEDBED_ASSERT(place_of_.size() == servers, "there are {} servers, but the regions hold {}",
                   servers, place_of_.size());
  }
  unlimited_ = !has_queues(config_);
  tail_from_ = detail::start_of_tails(config_);
  weather_changed();
}

void Network::weather_changed() {
  const bool steady =
      config_.loss || config_.corrupt || config_.reorder.chance || config_.duplicate;
  const bool alike = config_.links.empty() && place_of_.empty() && !routed_;
  even_ = !steady && alike && overlays_.empty() && config_.decisions == nullptr;
  whole_ = !routed_ && cuts_.empty();
  calm_ = even_ && whole_ && unlimited_ && trusts_;
}

bool Network::hits(const Overlay& overlay, const MessageKey& key, std::uint64_t name_hash) const {
  if (overlay.only != 0 && overlay.only != name_hash) return false;
  if (!goes(overlay.direction, key.from, key.to, servers_)) return false;
  if (overlay.spares_clients && !(is_server(key.from) && is_server(key.to))) return false;
  const auto holds = [](const std::vector<bool>& nodes, NodeId n) {
    return n.value < nodes.size() && nodes[n.value];
  };
  if (!overlay.to.empty()) return holds(overlay.nodes, key.from) && holds(overlay.to, key.to);
  return holds(overlay.nodes, key.from) || holds(overlay.nodes, key.to);
}

bool Network::is_lossy_by_fault(const MessageKey& key, std::uint64_t name_hash) const {
  return std::any_of(overlays_.begin(), overlays_.end(), [&](const Overlay& o) {
    const bool loses = o.kind == Overlay::Kind::kLoss || o.kind == Overlay::Kind::kCorrupt;
    return loses && hits(o, key, name_hash);
  });
}

const Overlay* Network::keeper_of(const MessageKey& key, std::uint64_t name_hash) {
  for (Overlay& overlay : overlays_) {
    if (overlay.left == 0 || !hits(overlay, key, name_hash)) continue;
    --overlay.left;
    ++touched_[overlay.id];
    if (overlay.kind == Overlay::Kind::kHold)
      picked_.add({key.sent, key.from, key.to, overlay.by.max});
    return &overlay;
  }
  return nullptr;
}

void Network::reconfigure(NetworkConfig config) {
  config.decisions = config_.decisions;  // decide_too may have added some
  config_ = std::move(config);
  weather_changed();
}

template <class T>
const T& Network::setting(std::optional<T> LinkConfig::*own, const T& general, NodeId from,
                          NodeId to, std::uint64_t name_hash) const {
  for (auto link = config_.links.rbegin(); link != config_.links.rend(); ++link) {
    if (!(*link.*own) || !link->joins(from, to, name_hash)) continue;
    if (goes(link->direction, from, to, servers_)) return *(*link.*own);
  }
  return general;
}

[[gnu::flatten]] Fate Network::decide(const MessageKey& key, std::uint64_t name_hash) const {
  if (even_) return {.delay = latency(key)};
  const std::uint64_t message = draw(key);
  const auto of_link = [&](auto own, const auto& general) {
    return setting(own, general, key.from, key.to, name_hash);
  };
  const auto happens = [&](Question question, Probability chance) {
    return chance && decide_chance(message, question, chance);
  };
  Fate fate;
  fate.delay = travel(answer(message, Question::kLatency), key.from, key.to, name_hash);
  fate.lost = happens(Question::kLoss, loss_of(key, name_hash));
  fate.corrupted = happens(Question::kCorrupt, of_link(&LinkConfig::corrupt, config_.corrupt));
  const Reorder reorder = of_link(&LinkConfig::reorder, config_.reorder);
  if (happens(Question::kReorder, reorder.chance) && reorder.by > Duration{}) {
    fate.delay += reorder.by;
    note_mishap(key, reorder.by);
  }
  if (fate.lost || fate.corrupted) note_mishap(key, {});
  if (const std::uint64_t bits = answer(message, Question::kLatency); bits > tail_from_)
    note_tail(key, of_link(&LinkConfig::latency, config_.latency), bits);
  fate.duplicated =
      happens(Question::kDuplicate, of_link(&LinkConfig::duplicate, config_.duplicate));
  for (const Overlay& overlay : overlays_) {
    if (!changes_fates(overlay) || !hits(overlay, key, name_hash)) continue;
    apply_overlay(overlay, key, fold(message, overlay.stream), fate);
  }
  if (fate.duplicated) {
    fate.duplicate_delay =
        travel(answer(message, Question::kSecondLatency), key.from, key.to, name_hash);
  }
  if (config_.decisions != nullptr) apply_decisions(key, name_hash, fate);
  return fate;
}

[[gnu::noinline]] void Network::apply_decisions(const MessageKey& key, std::uint64_t name_hash,
                                                Fate& fate) const {
  const std::vector<Decision>& all = *config_.decisions;
  const Duration usual = fate.delay;
  auto d = std::lower_bound(all.begin(), all.end(), key,
                            [](const Decision& a, const MessageKey& b) { return a.key < b; });
  for (; d != all.end() && d->key == key; ++d) {
    if (hash_text(d->message) != name_hash) continue;
    if (d->kind == Decision::Kind::kLose) note_mishap(key, {});
    if (d->kind == Decision::Kind::kDelay && d->by > Duration{}) note_mishap(key, d->by);
    switch (d->kind) {
      case Decision::Kind::kLose: fate.lost = true; break;
      case Decision::Kind::kKeep: fate.lost = fate.corrupted = false; break;
      case Decision::Kind::kDelay: fate.delay = usual + d->by; break;
      case Decision::Kind::kDuplicate: fate.duplicated = true; fate.duplicate_delay = usual + d->by;
    }
  }
}

void Network::decide_too(Decision decision) {
  std::vector<Decision> all;
  if (config_.decisions != nullptr) all = *config_.decisions;
  all.push_back(std::move(decision));
  config_.decisions = sorted(std::move(all));
  weather_changed();
}

Probability Network::loss_of(const MessageKey& key, std::uint64_t name_hash) const {
  const Loss& loss = setting(&LinkConfig::loss, config_.loss, key.from, key.to, name_hash);
  if (!loss.bursts) return loss.chance;
  const std::uint64_t link = std::uint64_t{key.from.value} << 32 | key.to.value;
  const bool bad = loss.bursts.bad_at(key.sent, hash_of(seed_, hash_text("bursts"), link));
  return bad ? loss.burst_chance : loss.chance;
}

bool Network::decide_chance(std::uint64_t message, Question question, Probability p) {
  return seedbed::decide(answer(message, question), p);
}

void Network::apply_overlay(const Overlay& overlay, const MessageKey& key, std::uint64_t bits,
                            Fate& fate) const {
  const bool happens = seedbed::decide(answer(bits, 0), overlay.chance);
  const std::uint64_t how_much = answer(bits, 1);
  touched_[overlay.id] += happens || overlay.kind == Overlay::Kind::kDelay;
  switch (overlay.kind) {
    case Overlay::Kind::kLoss:
    case Overlay::Kind::kCorrupt:
      if (!happens) break;
      (overlay.kind == Overlay::Kind::kLoss ? fate.lost : fate.corrupted) = true;
      picked_.add({key.sent, key.from, key.to});
      break;
    case Overlay::Kind::kHold:
    case Overlay::Kind::kReplay:            // see keeper_of
    case Overlay::Kind::kBandwidth: break;  // no matter of one message: see rate_of
    case Overlay::Kind::kDuplicate: fate.duplicated |= happens; break;
    case Overlay::Kind::kReorder:
      if (const Duration by = pick(how_much, overlay.by); happens && by > Duration{}) {
        fate.delay += by;
        picked_.add({key.sent, key.from, key.to, by});
      }
      break;
    case Overlay::Kind::kDelay: fate.delay += pick(how_much, overlay.by); break;
  }
}

Duration Network::travel(std::uint64_t bits, NodeId from, NodeId to,
                         std::uint64_t name_hash) const {
  if (routed_ && is_server(from) && is_server(to)) return travel_far(bits, from, to, name_hash);
  const Latency& own = setting(&LinkConfig::latency, config_.latency, from, to, name_hash);
  if (place_of_.empty() || &own != &config_.latency) return own.draw(bits);
  const auto here = place_of(from), there = place_of(to);
  if (!here || !there) return own.draw(bits);
  const Regions& regions = *config_.topology.regions;
  const auto& between = regions.latency[*here * regions.places.size() + *there];
  if (!between) return own.draw(bits);
  return *between + (regions.jitter ? regions.jitter->draw(bits) : Duration{});
}

[[gnu::noinline]] Duration Network::travel_far(std::uint64_t bits, NodeId from, NodeId to,
                                               std::uint64_t name_hash) const {
  Duration total = {};
  const std::uint32_t hops = std::max(1U, topology_.hops(from, to));  // none: it is cut
  NodeId at = from;
  for (std::uint32_t hop = 0; hop < hops; ++hop) {
    const std::uint64_t draw = hop == 0 ? bits : answer(bits, hop);
    if (config_.links.empty()) {
      total += config_.latency.draw(draw);
      continue;
    }
    const NodeId next = hop + 1 < hops ? topology_.next(at, to) : to;
    total += setting(&LinkConfig::latency, config_.latency, at, next, name_hash).draw(draw);
    at = next;
  }
  return total;
}

std::optional<std::uint32_t> Network::place_of(NodeId n) const {
  if (n.value <= place_of_.size()) return place_of_[n.value - 1];
  if (is_server(n)) return std::nullopt;  // joined later: nobody said where
  return config_.topology.regions->place_of_client(n.value - servers_ - 1);
}

std::uint64_t Network::rate_of(NodeId from) const {
  std::uint64_t rate = config_.bandwidth;
  for (const Overlay& o : overlays_) {
    const bool meant = from.value < o.nodes.size() && o.nodes[from.value];
    if (!squeezes(o) || !meant) continue;
    rate = rate == 0 ? o.rate : std::min(rate, o.rate);
  }
  return rate;
}

Duration Network::transmission(NodeId from, std::uint32_t bytes) const {
  const std::uint64_t rate = rate_of(from);
  if (rate == 0) return {};
  for (const Overlay& o : overlays_) {
    if (squeezes(o) && from.value < o.nodes.size() && o.nodes[from.value]) ++touched_[o.id];
  }
  return Duration(static_cast<std::int64_t>(Uint128{bytes} * 8 * 1'000'000'000 / rate));
}

std::uint64_t Network::bandwidth_of_link(NodeId from, NodeId to, std::uint64_t name_hash) const {
  return from == to ? 0 : setting(&LinkConfig::bandwidth, std::uint64_t{0}, from, to, name_hash);
}

bool Network::overflows(NodeId from, Duration backlog, std::uint32_t bytes) const {
  const std::uint64_t rate = rate_of(from);
  if (config_.queue == 0 || rate == 0 || backlog <= Duration{} || config_.streams) return false;
  const Uint128 waiting =
      static_cast<Uint128>(backlog.count()) * rate / (Uint128{8} * 1'000'000'000);
  return waiting + bytes > config_.queue;
}

bool Network::is_cut_now(NodeId from, NodeId to) const {
  if (from == to) return false;
  // On a routed network a cut removes edges, and only a lost route cuts servers off.
  if (routed_ && is_server(from) && is_server(to)) return topology_.hops(from, to) == 0;
  bool is_blocked = false;
  for (const Cut& cut : cuts_) {
    if (cut.blocks(from, to)) is_blocked = true, ++touched_[cut.id];
  }
  return is_blocked;
}

std::uint32_t Network::add_cut(Cut cut) {
  cut.id = ++last_id_;
  touched_.resize(std::size_t{last_id_} + 1);
  touched_[cut.id] = routed_;  // There, it changes the routes even if it blocks nothing.
  cuts_.push_back(std::move(cut));
  weather_changed();
  reroute();
  return last_id_;
}

std::uint32_t Network::add_overlay(Overlay overlay) {
  overlay.id = ++last_id_;
  touched_.resize(std::size_t{last_id_} + 1);
  if (squeezes(overlay)) unlimited_ = false;
  overlays_.push_back(std::move(overlay));
  weather_changed();
  return last_id_;
}

/// Empties the item with this id, if there is one, and says what it was. Ids rise along the list.
template <class Item>
static std::optional<Item> take_out(std::vector<Item>& items, std::uint32_t id, Item nothing) {
  const auto place =
      std::lower_bound(items.begin(), items.end(), id,
                       [](const Item& item, std::uint32_t i) { return item.id < i; });
  if (place == items.end() || place->id != id) return std::nullopt;
  nothing.id = id;
  return std::exchange(*place, std::move(nothing));
}

void Network::remove(std::uint32_t id) {
  const std::optional<Overlay> overlay = take_out(overlays_, id, Overlay{});
  clear_out(overlays_, [](const Overlay& o) { return o.nodes.empty(); });
  const bool healed = take_out(cuts_, id, Cut{.class_of = {}, .blocked = {false}}).has_value();
  clear_out(cuts_, [](const Cut& cut) { return cut.class_of.empty(); });
  if (overlay && squeezes(*overlay)) {
    unlimited_ =
        !has_queues(config_) && std::none_of(overlays_.rbegin(), overlays_.rend(), squeezes);
  }
  weather_changed();
  if (healed) reroute();
}

void Network::reroute() {
  if (!routed_) return;
  topology_.cut([this](NodeId from, NodeId to) {
    return std::any_of(cuts_.begin(), cuts_.end(),
                       [&](const Cut& cut) { return cut.blocks(from, to); });
  });
}

}  // namespace seedbed
