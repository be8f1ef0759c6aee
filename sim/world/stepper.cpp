#include "sim/world/stepper.h"

#include <algorithm>
#include <utility>

namespace seedbed {

namespace {

/// The delay of an event that waits to be chosen. No run with a schedule lasts this long.
constexpr Duration kUntilChosen = Latency::kLongest;

}  // namespace

WorldConfig Stepper::config_for(const WorldConfig& config) {
  WorldConfig stepped;
  stepped.seed = config.seed;
  stepped.network.latency = Latency::constant(kUntilChosen);
  stepped.disk.sync = {kUntilChosen, kUntilChosen};
  stepped.disk.sector = config.disk.sector;
  return stepped;
}

void Stepper::freeze_clocks(World& world) {
  for (NodeClock& clock : world.clocks_) clock.set_rate(world.now(), -NodeClock::kBillion);
}

std::vector<Stepper::Waiting> Stepper::waiting(const World& world) {
  std::vector<std::pair<Time, Waiting>> timed;
  timed.reserve(world.pending_events());
  std::size_t place = 0;
  world.scheduler_.for_each([&](const Event& event, Time due, TimerId timer) {
    const Event::Kind kind = event.kind();
    const bool is_own = kind == Event::Kind::kTimer || kind == Event::Kind::kSync;
    if (kind == Event::Kind::kMessage ||
        (is_own && world.is_up(event.node) && event.incarnation == world.incarnation(event.node))) {
      timed.push_back({due, {event, timer, place}});
    }
    ++place;
  });
  std::ranges::sort(timed, {},
                    [](const auto& entry) { return std::pair(entry.first, entry.second.place); });
  std::vector<Waiting> waiting;
  waiting.reserve(timed.size());
  for (const auto& entry : timed) waiting.push_back(entry.second);
  return waiting;
}

void Stepper::begin(World& world, const Choice& choice) {
  std::size_t place = 0;
  auto entry =
      world.scheduler_.lift([&](const Event&, Time) { return place++ == choice.place; }).at(0);
  if (choice.action == Action::kLose) {
    ++world.messages_.lost;
    world.observers_.notify(&Observer::on_drop, entry.item);
    return world.pool_.release(entry.item.payload);
  }
  if (choice.action == Action::kDuplicate) {
    ++world.messages_.duplicated;
    world.observers_.notify(&Observer::on_duplicate, entry.item);
    world.pool_.retain(entry.item.payload);
    world.scheduler_.put_back(entry);
  }
  entry.time = world.now();
  world.scheduler_.put_back(entry);
}

// The writes that gather behind a sync have not been issued yet, as in Storage::tear. Each service
// keeps a prefix of its own, and `count` has one digit for each.
std::size_t Stepper::tearable_writes(const World& world, NodeId n) {
  std::size_t outcomes = 1;
  for (const Service& service : services_of(world, n))
    outcomes *= service.storage ? service.storage->syncing_writes() + 1 : 1;
  return outcomes - 1;
}

void Stepper::tear(World& world, NodeId n, std::size_t count) {
  SEEDBED_ASSERT(count <= tearable_writes(world, n), "fewer than {} writes are in flight", count);
  for (ServiceId s; count > 0; ++s.value) {
    Storage* const storage = world.service(world.node(n), s).storage.get();
    if (storage == nullptr) continue;
    const std::size_t outcomes = storage->syncing_writes() + 1;
    if (count % outcomes > 0) storage->apply(count % outcomes);
    count /= outcomes;
  }
}

std::span<const Service> Stepper::services_of(const World& world, NodeId n) {
  return {&world.service(world.node(n), {}), world.services(n)};
}

void Stepper::hold_client_timers(World& world) { hold_due_timers(world, true); }
void Stepper::hold_requests(World& world) { hold_due_timers(world, false); }

void Stepper::hold_due_timers(World& world, bool of_clients) {
  const auto is_due = [&](const Event& event, Time due) {
    return event.kind() == Event::Kind::kTimer && due == world.now() &&
           (event.node.value > world.servers()) == of_clients;
  };
  for (auto& entry : world.scheduler_.lift(is_due)) {
    entry.time = NodeClock::kNotBeforeTheThaw;
    world.scheduler_.put_back(entry);
  }
}

void Stepper::schedule_last(World& world, std::uint32_t action) {
  world.scheduler_.at(world.now(), ~0U, {.head = Event::Kind::kAction, .incarnation = action});
}

void Stepper::repeat_draws(World& world, NodeId n, bool for_boot) {
  // A boot must not repeat the draws of the incarnation before it.
  const std::uint64_t phase = 2 * std::uint64_t{world.incarnation(n)} + (for_boot ? 1 : 0);
  for (std::uint32_t i = 0; i < world.services(n); ++i) {
    const ServiceId s{static_cast<std::uint8_t>(i)};
    world.service(world.node(n), s).rng =
        Rng(hash_of(world.config_.seed, hash_text("repeated draws"), n.value,
                    std::uint64_t{s.value} << 32 | phase));
  }
}

bool Stepper::inspected_beyond(World& world, NodeId n) {
  return (std::exchange(world.inspected_, 0) & ~(std::uint64_t{1} << n.value % 64)) != 0;
}

void Stepper::identify_draws(const World& world, NodeId n, StateHasher& h) {
  for (const Service& service : services_of(world, n)) h(service.rng);
}

void Stepper::identify_payload(const World& world, Address receiver, Payload payload,
                               StateHasher& h) {
  world.prototype(receiver.node, receiver.service).identify_payload(h, world.pool_.header(payload));
}

/// The name of a slot's or a log's type. Its index depends on the order of the first writes.
static std::uint64_t name_of_store(const DurableBase& store) {
  return store.type() != nullptr ? store.type()->id : 0;
}

void Storage::identify_stores(StateHasher& h) const {
  std::uint64_t sum = 0;
  for (const Cloned<DurableBase>& store : stores_) {
    sum += h.apart([&] { h(name_of_store(*store)), store->identify(h); });
  }
  h(sum);
}

void Stepper::identify_disk(const World& world, NodeId n, bool ordered, StateHasher& h) {
  for (std::uint32_t i = 0; i < world.services(n); ++i) {
    const ServiceId s{static_cast<std::uint8_t>(i)};
    const Storage* const storage = world.service(world.node(n), s).storage.get();
    h(storage != nullptr);
    if (storage == nullptr) continue;
    storage->identify_stores(h);
    h(storage->in_flight_, storage->lazy_.size());
    identify_batch(world, {n, s}, storage->syncing(), ordered, h);
    identify_batch(world, {n, s}, storage->gathering(), ordered, h);
  }
}

void Stepper::identify_batch(const World& world, Address at, const WriteBatch& batch, bool ordered,
                             StateHasher& h) {
  const NodeId n = at.node;
  const Storage& storage = *world.service(world.node(n), at.service).storage;
  h(batch.writes.size(), batch.tags.size());
  for (const WriteBatch::Write& write : batch.writes) {
    h(name_of_store(*storage.stores_[write.store]), write.step, write.index);
  }
  for (const Payload tag : batch.tags) identify_payload(world, at, tag, h);
  // Without ordered links, only the messages that a node sends to itself keep their order.
  std::uint64_t sends = 0;
  std::vector<std::uint64_t> sent_to(world.nodes() + 1);
  for (const HeldSend& send : batch.sends) {
    sends += h.apart([&] {
      h(send.to, ordered || send.to.node == n ? ++sent_to[send.to.node.value] : 0);
      identify_payload(world, send.to, send.payload, h);
    });
  }
  h(sends);
}

}  // namespace seedbed
