#include "sim/world/world.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/world/context.h"

// The path of an event is inlined into one function, because calls add a fifth to its instructions.
#define SEEDBED_HOT [[gnu::always_inline]] inline

namespace seedbed {

std::string_view name_of(Event::Kind kind) {
  constexpr std::string_view kNames[] = {"boot", "message", "timer", "sync",
                                         "wake", "action",  "poll"};
  return kNames[static_cast<std::uint8_t>(kind)];
}

std::string text_of(const Event& event, const PayloadHeader* payload, const NodeNames& names) {
  if (payload == nullptr) return std::string(name_of(event.kind()));
  std::string text;
  payload->type->text(payload->object(), text);
  text = names.rewritten_content(std::move(text));
  return event.kind() == Event::Kind::kMessage ? text + " from " + names(event.from) : text;
}

World::World(const WorldConfig& config, std::uint32_t servers, std::uint32_t spares)
    : config_(config),
      initial_servers_(servers),
      servers_(servers + spares),
      network_(config.network, config.seed, servers_),
      digest_(hash_of(config.seed, hash_text("digest"))) {
  if (config_.clocks.ntp.every.count() > 0) ClockRates::start_polls(*this);
}

NodeId World::add_node(std::vector<std::shared_ptr<const ProcessBase>> services, Duration delay) {
  const NodeId id{nodes() + 1};
  const auto stream = [&](std::string_view name, std::uint64_t which) {
    return Rng(hash_of(config_.seed, hash_text(name), id.value, which));
  };
  NodeClock& clock = clocks_.emplace_back();
  if (id.value <= servers_) {  // clients keep true time: a workload's rate is what it says
    Rng draws = stream("clock", 0);
    clock.offset = draws.between({-config_.clocks.skew, config_.clocks.skew});
    const Duration most(config_.clocks.drift_ppb);
    clock.drift_ppb = draws.between({-most, most}).count();
  }
  Node& n = nodes_.emplace_back();
  n.digest = hash_of(config_.seed, hash_text("node"), id.value);
  if (id.value <= servers_ && config_.cpu_of(id).charges_messages()) n.holds = Node::kMetered;
  n.first_service = static_cast<std::uint32_t>(services_.size());
  for (auto& prototype : services) {
    Service& service = services_.add();
    service.rng = stream("service", n.services++);
    service.prototype = number_of(std::move(prototype));
  }
  if (id.value > initial_servers_ && id.value <= servers_) {
    n.state = Node::State::kSpare;
  } else {
    scheduler_.at(now() + delay, 0, {.head = Event::Kind::kBoot, .node = id});
  }
  return id;
}

void World::construct_afresh(const ProcessBase& prototype, ProcessFactory factory) {
  factories_.emplace_back(&prototype, std::move(factory));
}

std::uint32_t World::number_of(std::shared_ptr<const ProcessBase> prototype) {
  constexpr std::ptrdiff_t kRecent = 8;  // a million like nodes share theirs
  const auto known = std::find(prototypes_.end() - std::min(kRecent, std::ssize(prototypes_)),
                               prototypes_.end(), prototype);
  const auto number = static_cast<std::uint32_t>(known - prototypes_.begin());
  if (known == prototypes_.end()) {
    types_.push_back(&prototype->type());
    prototypes_.push_back(std::move(prototype));
  }
  return number;
}

// --- events

bool World::step(Step& step) {
  Scheduler<Event>::Due due;
  if (!scheduler_.next(due)) return false;
  constexpr std::size_t kBeyondTheCaches = 1024;
  if (scheduler_.queued() >= kBeyondTheCaches) fetch_ahead();
  const Event& event = due.event;
  PayloadHeader* const payload = event.payload ? &pool_.header(event.payload) : nullptr;
  const std::uint64_t word = account(event, payload);
  if (event.kind() >= Event::Kind::kAction) [[unlikely]] {
    if (event.kind() == Event::Kind::kPoll) clock_rates_.poll(*this, event.incarnation);
    step = {event.kind(), {}, {}, event.incarnation};
    return true;
  }
  Node& n = node(event.node);
  n.digest = fold(n.digest + kGolden, word);
  happen(due, n, payload, step);
  return true;
}

void World::fetch_ahead() {
  constexpr std::size_t kNear = 4;  // so few events before the window ends
  const auto fetch_objects = [this](const Event& event) {
    if (event.payload) pool_.fetch(event.payload);
    const std::size_t at = event.node.value - std::size_t{1};
    if (at >= nodes_.size()) return;  // an action's
    fetch(&nodes_[at]);
    if (services_.size() == nodes_.size()) fetch(&services_[at]);
    if (event.kind() != Event::Kind::kTimer) return;
    fetch(&clocks_[at]);
    scheduler_.fetch_record(event);
  };
  const auto window = scheduler_.window();
  objects_ahead_.popped();
  objects_ahead_.advance(window, [&](const auto& entry) { fetch_objects(entry.item); });
  processes_ahead_.popped();
  processes_ahead_.advance(window, [this](const auto& entry) {
    const std::size_t at = entry.item.node.value - std::size_t{1};
    if (at >= nodes_.size() || nodes_[at].services == 0) return;
    constexpr std::size_t kMostStates = 128;  // more is the process's own business
    const auto process = services_[nodes_[at].first_service].process;
    if (process != nullptr) fetch(process, kMostStates);  // a node that is down has none
  });
  if (window.size() == kNear) scheduler_.look_beyond_window(fetch_objects);
}

/// Adds the event's time, node, kind and payload to both digests, and returns them as one word.
SEEDBED_HOT std::uint64_t World::account(const Event& event, const PayloadHeader* payload) {
  const std::uint64_t what = std::uint64_t{event.node.value} << 32 | event.head.word;
  const std::uint64_t content =
      payload != nullptr ? payload->digest + event.from.value : event.incarnation;
  const std::uint64_t word =
      fold(fold(static_cast<std::uint64_t>(now().count()), what), content + kGolden);
  digest_ = fold(digest_ + kGolden, word);
  acting_ = event.node;
  ++events_;
  if (observers_.any()) show(event, payload);
  return word;
}

[[gnu::cold, gnu::noinline]] void World::show(Event event, const PayloadHeader* payload) {
  observers_.notify(&Observer::on_event, events_, now(), event, payload, digest_);
}

void World::show_deferred(Payload payload, bool may_be_put_off) {
  observers_.notify(&Observer::on_defer, pool_.header(payload), may_be_put_off);
}

void World::reach_nobody(Step& step) {
  step.node = kNobody;
  observers_.notify(&Observer::on_idle);
}

SEEDBED_HOT void World::happen(const Scheduler<Event>::Due& due, Node& n, PayloadHeader* payload,
                               Step& step) {
  const Event& event = due.event;
  step = {event.kind(), event.node, event.service(), 0};
  if (event.kind() == Event::Kind::kMessage) {
    if (event.incarnation != 0 && !streams_.arrive(*this, event, n)) return reach_nobody(step);
  } else if (event.kind() == Event::Kind::kBoot) {
    boot(event.node, event.incarnation);
    if (n.services > 0) step.ran = &service(n, {});
    return;
  } else if (event.kind() == Event::Kind::kWake) {
    return wake(event, n, step);
  }
  if (!is_stale(event, n)) [[likely]] {
    const bool must_queue = n.holds != 0 || n.has_mail();
    if (!must_queue) [[likely]]
      return void(step.ran = handle(event, n, payload));
    queue(n, due);
  } else if (payload != nullptr) {
    pool_.release(event.payload);
  }
  reach_nobody(step);
}

/// The processor turns to what arrived first.
void World::wake(Event event, Node& n, Step& step) {
  const NodeId id = event.node;
  step = {Event::Kind::kWake, {}, {}, 0};
  if (n.state != Node::State::kUp || n.incarnation != event.incarnation) return;
  if (event.from_service() == Event::kCore && n.wake_scheduled) return;  // That wake will do.
  n.wake_scheduled = false;
  if (n.is_paused() || n.busy_until > now()) return;
  std::optional<Event> next;
  if (n.is_working()) processors_.finish_work(*this, id);
  else if (n.is_metered()) next = processors_.take_next(*this, id);
  else if (n.has_mail()) next = n.inbox->pop().event;
  if (next) {
    PayloadHeader* const payload = next->payload ? &pool_.header(next->payload) : nullptr;
    observers_.notify(&Observer::on_turn, *next, payload);
    step = {next->kind(), id, next->service(), 0, handle(*next, n, payload)};
  }
  schedule_wake(n, id);
}

/// An event whose receiver is gone: down, or another incarnation. A message minds only the first,
/// and whether its link was cut while it travelled.
SEEDBED_HOT bool World::is_stale(const Event& event, const Node& n) {
  const bool up = n.state == Node::State::kUp;
  if (event.kind() != Event::Kind::kMessage) return !up || n.incarnation != event.incarnation;
  if (up && !network_.is_cut(event.from, event.node)) return false;
  if (up && archive_.is_redelivery(now(), event)) return false;
  ++messages_.cut;
  return true;
}

void World::queue(Node& n, Scheduler<Event>::Due due) {
  const Event& event = due.event;
  if (event.kind() == Event::Kind::kSync) {  // the disk is done; only the news of it waits
    disks_.reach_disk(*this, site(event.node, n, event.service()));
  }
  n.inbox.made().push(due);
  schedule_wake(n, event.node);
}

void World::schedule_wake(Node& n, NodeId id) {
  if (n.is_paused()) return;
  const bool has_next = n.is_metered() ? processors_.admit(*this, id) : n.has_mail();
  if (n.wake_scheduled || !(has_next || n.is_working())) return;
  n.wake_scheduled = true;
  const bool takes_turn = n.is_slow() && !n.is_working();
  const Duration turn = takes_turn ? cpus_.slowed(id, SlowProcessors::kTurn) : Duration{};
  scheduler_.at(std::max(now(), n.busy_until) + turn, 0,
                {.head = Event::Kind::kWake, .node = id, .incarnation = n.incarnation});
}

/// `after`: only if that life was the last one; 0: whichever it was.
void World::boot(NodeId id, std::uint32_t after) {
  Node& n = node(id);
  if (n.state != Node::State::kDown || (after != 0 && after != n.incarnation)) return;
  if (n.incarnation == 0) scheduler_.trim();  // All nodes have waited for the same instant.
  n.state = Node::State::kUp;
  ++n.incarnation;
  n.busy_until = now();
  for (std::size_t s = 0; s < n.services; ++s) {
    if (!start(site(id, n, ServiceId{static_cast<std::uint8_t>(s)}))) return;
  }
}

/// False if its node went down over it.
bool World::start(const Site& at) {
  if (disks_.fails_to_boot(*this, at)) return false;
  const ProcessBase* const prototype = prototypes_[at.service.prototype].get();
  const auto factory =
      std::ranges::find(factories_, prototype, &decltype(factories_)::value_type::first);
  services_.start(at.service, factory == factories_.end() ? *prototype : *factory->second());
  if (records_exchanges_) forget_exchange();
  Context ctx(*this, at);
  at.service.process->boot(ctx, Recovered(at.service.storage.get()));
  settle(at);
  return at.node.state == Node::State::kUp;
}

/// Returns whose process ran, if one did.
SEEDBED_HOT const Service* World::handle(const Event& event, Node& n, PayloadHeader* payload) {
  const Site at = site(event.node, n, event.service());
  if (event.kind() == Event::Kind::kSync) return disks_.finish_sync(*this, at), nullptr;
  Context ctx(*this, at);
  const Envelope envelope{{event.from, event.from_service()}};
  if (records_exchanges_) [[unlikely]]
    exchanges_.note_handled(pool_, event.from, event.payload, *payload);
  try {
    at.service.process->handle(ctx, envelope, *payload);
  } catch (...) {
    // From what outlives the handler anyway: all of `event` would have to be kept for each one.
    failed_in_ = text_of({.head = event.kind(), .from = envelope.from.node}, payload, names_);
    work_ = {};
    throw;
  }
  pool_.release(event.payload, *payload);
  if (event.kind() == Event::Kind::kMessage) ++messages_.delivered;
  settle(at);
  return &at.service;
}

SEEDBED_HOT void World::settle(const Site& at) {
  if (work_.count() != 0) [[unlikely]] {
    if (work_.count() < 0) return crash(at.id, {});
    detail::Processors::begin_work(*this, at);
  } else if (at.service.storage && at.service.storage->wants_sync()) {
    disks_.begin_sync(*this, at);
  }
  const std::string_view role = at.service.process->role();
  const std::string_view before = roles_[at.service.role];
  if (role.data() != before.data() || role.size() != before.size()) note_role(at, role);
}

/// Of a role that may be the same text at another place.
[[gnu::cold]] void World::note_role(const Site& at, std::string_view role) {
  const bool same = role == roles_[at.service.role];
  const auto known = std::find_if(roles_.begin(), roles_.end(), [&](std::string_view r) {
    return r.data() == role.data() && r.size() == role.size();
  });
  at.service.role = static_cast<std::uint32_t>(known - roles_.begin());
  if (known == roles_.end()) roles_.push_back(role);
  if (!same) role_changes_.append({now(), at.id, at.service_id, role, at.service.process->epoch()});
}

// --- messages

Payload World::deferred(const Site& from, Payload payload) {
  if (!observers_.any()) return payload;
  // Observers know a message by its payload: one that may be changed when it leaves gets its own
  // now.
  const bool may_change = is_traitor(from.id) || pool_.header(payload).type->flip != nullptr;
  if (may_change) payload = pool_.separate(payload);
  show_deferred(payload);
  return payload;
}

void World::send_when_synced(const Site& from, Address to, Payload payload) {
  from.service.storage->hold({to, observers_.any() ? deferred(from, payload) : payload});
}

static Event arrival_of(const Site& from, Address to, Payload payload) {
  return {.head = {Event::Kind::kMessage, to.service, from.service_id},
          .node = to.node,
          .from = from.id,
          .payload = payload};
}

void World::send_now(const Site& from, Address to, Payload payload, const PayloadHeader& header) {
  if (work_.count() > 0) [[unlikely]]
    return processors_.hold(*this, from, {to, payload});
  const MessageKey key{from.id, to.node, now(), from.node.counts.next_send(now())};
  ++messages_.sent;
  messages_.bytes += header.bytes;
  const bool calm = network_.is_calm() && !observers_.any() && config_.tie_break == TieBreak::kFifo;
  if (!calm || key.from == key.to) {
    return LinkLayer::send(*this, from, key, arrival_of(from, to, payload));
  }
  scheduler_.at(now() + network_.latency(key), 0, arrival_of(from, to, payload));
}

[[gnu::noinline]] void LinkLayer::send(World& w, const Site& from, MessageKey key, Event arrival) {
  const bool unaffected = w.byzantine_.all().empty() || key.from == key.to;
  if (unaffected) return send_to_process(w, from, key, arrival);
  w.byzantine_.send(w, from, key, arrival);
}

void LinkLayer::send_to_process(World& w, const Site& from, MessageKey key, Event arrival) {
  const bool loopback = key.from == key.to;
  if (w.network_.streams() && !loopback) return w.streams_.send(w, from, key, arrival);
  const PayloadHeader& header = w.pool_.header(arrival.payload);
  const bool cut = !loopback && w.network_.is_cut(key.from, key.to);
  Fate fate = loopback ? Fate{} : w.network_.decide(key, header.type->id);
  Duration queued;
  if (!w.network_.unlimited()) {
    const bool full = w.network_.overflows(from.id, from.node.uplink_free - w.now(), header.bytes);
    fate.lost |= full;  // Drop-tail.
    if (!full) queued = transmit(w, from, key.to, header);
  }
  if (fate.corrupted) arrival.payload = corrupt(w, key, arrival.payload, fate);
  const bool may_be_kept = w.network_.has_overlays() && !loopback && !cut && !fate.lost;
  if (may_be_kept) w.links_.keep(w, key, arrival, fate);
  if (w.archive_.is_on() && !loopback) {
    const bool is_lost = cut || fate.lost;
    w.archive_.add(w, from, arrival, is_lost ? Time::never() : w.now() + queued + fate.delay);
  }
  w.observers_.notify(&Observer::on_send, key, w.pool_.header(arrival.payload), fate, cut);
  if (cut) ++w.messages_.cut;
  if (fate.lost && !cut) ++w.messages_.lost;
  if (cut || fate.lost) return w.pool_.release(arrival.payload);

  const std::uint32_t tie = loopback ? 0 : w.tie_of(key);
  if (fate.duplicated) {
    ++w.messages_.duplicated;
    w.pool_.retain(arrival.payload);
    w.scheduler_.at(w.now() + queued + fate.duplicate_delay, tie, arrival);
  }
  if (fate.held) return w.pool_.release(arrival.payload);
  w.scheduler_.at(w.now() + queued + fate.delay, tie, arrival);
}

/// A message with a checksum is lost. Any other gets its own payload, since a broadcast shares one.
Payload LinkLayer::corrupt(World& w, const MessageKey& key, Payload payload, Fate& fate) {
  const PayloadType& type = *w.pool_.header(payload).type;
  fate.lost |= type.flip == nullptr;
  if (fate.lost) return payload;
  const Payload own = w.pool_.separate(payload);
  fate.lost = !type.flip(w.pool_.header(own), w.network_.flip_of(key));
  return own;
}

// --- timers

TimerId World::arm(const Site& at, Duration local, Payload tag, bool may_be_put_off) {
  SEEDBED_ASSERT(local.count() >= 0, "a timer {} ns in the past", -local.count());
  if (observers_.any()) show_deferred(tag, may_be_put_off);
  std::uint32_t tie = 0;
  if (config_.tie_break == TieBreak::kRandom) {
    tie = static_cast<std::uint32_t>(hash_of(config_.seed, at.id.value,
                                             static_cast<std::uint64_t>(now().count()),
                                             at.node.counts.next_timer(now())));
  }
  const Time due = clock(at.id).due(start_of_timer(at), local);
  const TimerId timer = scheduler_.arm(due, tie,
                                       {.head = {Event::Kind::kTimer, at.service_id},
                                        .node = at.id,
                                        .payload = tag,
                                        .incarnation = at.node.incarnation});
  if (may_be_put_off) scheduler_.may_be_put_off(timer, due);
  if (records_exchanges_) [[unlikely]]
    exchanges_.note_timer(timer, due);
  return timer;
}

/// False where it does not wait, or would come earlier than it does.
bool World::put_off(const Site& at, TimerId timer, Duration local) {
  if (config_.tie_break == TieBreak::kRandom) return false;
  SEEDBED_ASSERT(local.count() >= 0, "a timer {} ns in the past", -local.count());
  const Time due = clock(at.id).due(start_of_timer(at), local);
  if (!scheduler_.put_off(timer, due)) return false;
  if (records_exchanges_) [[unlikely]]
    exchanges_.note_timer(timer, due);
  return true;
}

bool World::disarm(Node& n, TimerId timer) {
  if (const std::optional<Payload> tag = scheduler_.cancel(timer)) {
    pool_.release(*tag);
    return true;
  }
  // It may have fired into the inbox of a busy node.
  return timer && n.has_mail() && n.inbox->remove([&](const Scheduler<Event>::Due& due) {
    if (due.id != timer) return false;
    pool_.release(due.event.payload);
    return true;
  });
}

// --- disks

static Duration writing_time(std::uint64_t bytes, const DiskConfig& disk) {
  constexpr Uint128 kBitNanoseconds = Uint128{8} * 1'000'000'000;
  const Uint128 ns = kBitNanoseconds * bytes / disk.bandwidth;
  constexpr Uint128 kLongest = Uint128{1} << 60;
  return Duration(static_cast<std::int64_t>(std::min(ns, kLongest)));
}

void DiskController::begin_sync(World& w, const Site& at) const {
  Storage& storage = *at.service.storage;
  storage.begin_sync();
  ++w.syncs_;
  const auto when = static_cast<std::uint64_t>(w.now().count());
  const DiskConfig& disk = w.config_.disk_of(at.id);
  Duration takes = pick(hash_on(storage.sync_key(), when), disk.sync);
  if (disk.bandwidth != 0)
    takes += queue_for_writing(w, at, writing_time(storage.syncing_bytes(), disk));
  if (!faults_.empty()) {
    const Duration longer = slowness(faults_, moment(w, at));
    takes += longer;
    bool persists = false;
    faults_.each_on(at.id, [&](const DiskFault& fault) { persists |= fault.persists; });
    if (longer > Duration{} && !persists) w.note_backlog(w.now() + takes);
  }
  storage.note_sync_time(takes);
  w.scheduler_.at(w.now() + takes, 0,
                  {.head = {Event::Kind::kSync, at.service_id},
                   .node = at.id,
                   .incarnation = at.node.incarnation});
}

void DiskController::reach_disk(const World& w, const Site& at) const {
  if (!faults_.empty()) return sync_under_faults(w, at);
  Storage& storage = *at.service.storage;
  storage.apply(storage.syncing_writes());
}

void DiskController::finish_sync(World& w, const Site& at) const {
  reach_disk(w, at);
  Storage& storage = *at.service.storage;
  WriteBatch& done = storage.end_sync();
  if (done.outcome != SyncOutcome::kDone) [[unlikely]]
    return fail_sync(w, at);
  for (const HeldSend& held : done.sends) w.send_now(at, held.to, held.payload);
  for (const Payload tag : done.tags) w.arm(at, {}, tag);
  done.clear();
  if (storage.wants_sync()) begin_sync(w, at);
}

// --- for who drives it

void World::schedule_action(Time at, std::uint32_t action) {
  scheduler_.at(at, 0, {.head = Event::Kind::kAction, .incarnation = action});
}

void World::count(std::string_view metric, std::uint64_t by) {
  for (auto& [name, value] : metrics_) {
    if (name != metric) continue;
    value += by;
    return;
  }
  metrics_.emplace_back(metric, by);
}

}  // namespace seedbed
