// Byzantine nodes (faults/traitor.h).
#include <algorithm>

#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr ServiceId kTwin{1};
constexpr std::size_t kMostRemembered = 64;
/// The type of every process on a Byzantine node, so that invariants ignore it.
constexpr ProcessType kByzantineProcess{};

auto find_traitor(auto& traitors, NodeId n) {
  return std::ranges::find(traitors, n, &Traitor::node);
}

bool betrays_by(const std::vector<Traitor>& traitors, NodeId n, Betrayal::Way way) {
  const auto traitor = find_traitor(traitors, n);
  return traitor != traitors.end() && !traitor->repents && traitor->how.way == way;
}

std::uint64_t draw_for(std::uint64_t seed, std::string_view what, const MessageKey& key) {
  return hash_of(seed, hash_text(what), key.from.value,
                 static_cast<std::uint64_t>(key.sent.count()), key.nth);
}

}  // namespace

std::shared_ptr<const ProcessBase> ByzantineNodes::behaviour(std::string_view name) const {
  const auto found = behaviours_.find(name);
  return found == behaviours_.end() ? nullptr : found->second;
}

void ByzantineNodes::betray(World& w, NodeId id, Betrayal how) {
  const std::uint32_t services = w.node(id).services;
  const bool replaces_process =
      how.way == Betrayal::Way::kTwins || how.way == Betrayal::Way::kRules;
  SEEDBED_ASSERT((services == 1 || !replaces_process) && !contains(id), "n{} cannot betray now",
                 id.value);
  w.network_.expect_traitors();
  traitors_.push_back({id, std::move(how), w.service(w.node(id), {}).prototype});
  for (std::uint32_t s = 0; s < services; ++s) {
    Service& own = w.service(w.node(id), {static_cast<std::uint8_t>(s)});
    const std::shared_ptr<const ProcessBase> usual = w.prototypes_[own.prototype];
    own.prototype = static_cast<std::uint32_t>(w.prototypes_.size());
    w.prototypes_.push_back(traitors_.back().how.rules ? traitors_.back().how.rules : usual);
    w.types_.push_back(&kByzantineProcess);
  }
  if (traitors_.back().how.way == Betrayal::Way::kTwins) return add_twin(w, id);
  if (traitors_.back().how.way != Betrayal::Way::kRules || !w.is_up(id)) return;
  w.crash(id, {});
  w.restart(id);
}

/// The twin starts from a copy of the node's disk. A node's services must be contiguous, so both
/// processes move to new slots.
void ByzantineNodes::add_twin(World& w, NodeId id) {
  const auto first = static_cast<std::uint32_t>(w.services_.size());
  w.services_.add();
  w.services_.add();
  Node& n = w.node(id);
  Service& own = w.services_[first];
  Service& twin = w.services_[first + 1];
  own = std::exchange(w.services_[n.first_service], {});
  twin.prototype = own.prototype;
  twin.rng = Rng(hash_of(w.config_.seed, hash_text("twin"), id.value));
  twin.storage = own.storage;
  // Pending completions belong to the original.
  if (twin.storage) twin.storage->forget([](Payload) {});
  n.first_service = first;
  n.services = 2;
  if (n.state == Node::State::kUp) w.start(w.site(id, n, kTwin));
}

void ByzantineNodes::repent(World& w, NodeId id) {
  const auto traitor = find_traitor(traitors_, id);
  if (traitor == traitors_.end() || traitor->repents) return;
  traitor->repents = true;
  if (traitor->how.way != Betrayal::Way::kRules) return;
  w.prototypes_[w.service(w.node(id), {}).prototype] = w.prototypes_[traitor->prototype];
  if (!w.is_up(id)) return;
  w.crash(id, {});
  w.restart(id);
}

/// Whether a message from this process is delivered to `to`.
bool ByzantineNodes::is_heard(const World& w, const Site& from, NodeId to) const {
  const auto traitor = find_traitor(traitors_, from.id);
  if (traitor == traitors_.end()) return true;
  if (traitor->repents)
    return traitor->how.way != Betrayal::Way::kTwins || from.service_id != kTwin;
  if (traitor->how.way != Betrayal::Way::kTwins) return traitor->how.way != Betrayal::Way::kSilent;
  const auto turn = static_cast<std::uint64_t>(w.now().count() / traitor->how.turn.count());
  const bool hears_twin =
      (hash_of(w.config_.seed, hash_text("twins"), from.id.value, to.value, turn) & 1) != 0;
  return hears_twin == (from.service_id == kTwin);
}

/// A falsified message needs its own payload, because a broadcast shares one among all receivers.
Payload ByzantineNodes::as_told(World& w, const MessageKey& key, Payload payload) {
  if (betrays_by(traitors_, key.from, Betrayal::Way::kForges)) {
    const std::uint64_t bits = draw_for(w.config_.seed, "forges", key);
    if (bits % 2 == 0) return payload;
    const Payload own = w.pool_.separate(payload);
    PayloadHeader& header = w.pool_.header(own);
    Falsifier forger(key.from, bits);
    header.type->falsify(header.object(), forger);
    if (forger.found()) header.digest = hash_of(header.digest, bits);
    return own;
  }
  if (!betrays_by(traitors_, key.from, Betrayal::Way::kLies)) return payload;
  const auto liar = find_traitor(traitors_, key.from);
  const auto sent = static_cast<std::uint64_t>(key.sent.count());
  const std::uint64_t drawn = 1 + hash_of(w.config_.seed, hash_text("lies"), sent, key.nth) % 3;
  const std::uint64_t by = liar->how.off_by == 0 ? drawn : liar->how.off_by;
  const Payload own = w.pool_.separate(payload);
  PayloadHeader& header = w.pool_.header(own);
  Falsifier lie(liar->how.field, by);
  header.type->falsify(header.object(), lie);
  if (lie.found()) header.digest = hash_of(header.digest, hash_text(liar->how.field), by);
  liar->has_lied |= lie.found();
  return own;
}

/// Samples the messages to servers that a replaying Byzantine node sends or receives.
void ByzantineNodes::remember(World& w, NodeId traitor, const MessageKey& key, Payload payload) {
  if (key.to.value > w.servers_ || !betrays_by(traitors_, traitor, Betrayal::Way::kReplays)) return;
  std::vector<Payload>& remembered = find_traitor(traitors_, traitor)->remembered;
  const std::uint64_t place = draw_for(w.config_.seed, "remembers", key) % (4 * kMostRemembered);
  if (remembered.size() < kMostRemembered) {
    w.pool_.retain(remembered.emplace_back(payload));
  } else if (place < kMostRemembered) {
    w.pool_.retain(payload);
    w.pool_.release(std::exchange(remembered[place], payload));
  }
}

/// Adds an earlier message to one in four of a replaying node's messages to servers.
void ByzantineNodes::replay_to(World& w, const Site& from, const MessageKey& key, Event arrival) {
  if (key.to.value > w.servers_) return;
  if (!betrays_by(traitors_, key.from, Betrayal::Way::kReplays)) return;
  const std::vector<Payload>& remembered = find_traitor(traitors_, key.from)->remembered;
  const std::uint64_t place = draw_for(w.config_.seed, "replays", key) % (4 * remembered.size());
  if (place >= remembered.size()) return;
  arrival.payload = remembered[place];
  const PayloadType& type = *w.pool_.header(arrival.payload).type;
  if (w.placement() != nullptr && !w.prototype(key.to, arrival.service()).handles(type)) return;
  w.pool_.retain(arrival.payload);
  ++w.messages_.sent;
  LinkLayer::send_to_process(
      w, from, {key.from, key.to, key.sent, from.node.counts.next_send(w.now())}, arrival);
}

/// Twins are indistinguishable: both send as the node, and both receive its messages. Each has its
/// own latency, or they would always behave identically.
void ByzantineNodes::send(World& w, const Site& from, const MessageKey& key, Event arrival) {
  if (!is_heard(w, from, key.to)) {
    w.observers_.notify(&Observer::on_send, key, w.pool_.header(arrival.payload), Fate{},
                        /*cut=*/true);
    ++w.messages_.cut;
    return w.pool_.release(arrival.payload);
  }
  const bool may_have_twins = w.placement() == nullptr;  // Else further services are components.
  if (may_have_twins) arrival.head = Event::Kind::kMessage;
  arrival.payload = as_told(w, key, arrival.payload);
  remember(w, key.from, key, arrival.payload);
  remember(w, key.to, key, arrival.payload);
  replay_to(w, from, key, arrival);
  if (may_have_twins && w.node(key.to).services > 1) {
    w.pool_.retain(arrival.payload);
    Event other = arrival;
    other.head = {Event::Kind::kMessage, kTwin};
    LinkLayer::send_to_process(
        w, from, {key.from, key.to, key.sent, from.node.counts.next_send(w.now())}, other);
  }
  LinkLayer::send_to_process(w, from, key, arrival);
}

}  // namespace seedbed
