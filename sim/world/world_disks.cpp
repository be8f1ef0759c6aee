// What disks do wrong, and what becomes of their nodes.
#include <algorithm>

#include "sim/world/world.h"

namespace seedbed {

static constexpr std::uint64_t kTornSync = hash_text("torn sync");
static constexpr std::uint64_t kWhere = hash_text("where it goes astray");

DiskMoment DiskController::moment(const World& w, const Site& at) {
  return {w.config_.seed, {at.id, at.service_id}, w.now()};
}

void DiskController::open_storage(const World& w, const Site& at) {
  at.service.storage.made().configure(
      w.disk_config(at.id).bandwidth != 0, w.disk_config(at.id).sector,
      hash_of(w.config_.seed ^ hash_text("sync"), at.id.value, at.service_id.value),
      w.pool_.value_padding());
}

void DiskController::count_operation(const Site& at, DiskFault::Kind kind) const {
  faults_.each_on(at.id, [&](const DiskFault& fault) {
    if (fault.kind == kind) faults_.touch(fault);
  });
}

bool DiskController::fails_to_boot(World& w, const Site& at) const {
  if (faults_.empty() || !at.service.storage) return false;
  const DiskCondition disk = condition(w, at);
  if (!decide(disk.bits, disk.read_error)) return false;
  count_operation(at, DiskFault::Kind::kError);
  crash_for_a_while(w, at);
  return true;
}

// --- what becomes of a sync

void DiskController::when_synced(World& w, const Site& at, Payload tag) {
  if (!at.service.dirty()) return void(w.arm(at, {}, tag));
  if (w.observers_.any()) w.show_deferred(tag);
  at.service.storage->hold_tag(tag);
}

void DiskController::sync_under_faults(const World& w, const Site& at) const {
  Storage& storage = *at.service.storage;
  if (storage.syncing_writes() == 0) return;  // it was done before the news came
  const DiskMoment now = moment(w, at);
  if (strikes(faults_, DiskFault::Kind::kError, now)) return storage.fail(SyncOutcome::kFailed);
  if (storage.syncs_records() && strikes(faults_, DiskFault::Kind::kFull, now)) {
    return storage.fail(SyncOutcome::kFull);
  }
  if (strikes(faults_, DiskFault::Kind::kLies, now)) return storage.pretend();
  storage.flush();  // whoever is honest at last writes it all
  if (strikes(faults_, DiskFault::Kind::kAstray, now))
    return storage.apply_astray(now.draw(kWhere));
  storage.apply(storage.syncing_writes());
}

void DiskController::fail_sync(World& w, const Site& at) {
  Storage& storage = *at.service.storage;
  const bool full = storage.outcome() == SyncOutcome::kFull;
  w.count("failed_syncs", 1);
  storage.flush();  // what was said to be durable is: the power did not fail
  storage.tear_files(moment(w, at).draw(kTornSync));
  storage.forget([&](Payload p) { w.pool_.release(p); });
  if (!at.service.process->handles(kPayloadType<SyncFailed>)) return crash_for_a_while(w, at);
  w.arm(at, {}, w.pool_.make(SyncFailed{full}));
}

/// As a supervisor has it that starts a service again.
void DiskController::crash_for_a_while(World& w, const Site& at) {
  w.crash(at.id, {});
  w.scheduler_.at(w.now() + w.disk_config(at.id).restart, 0,
                  {.head = Event::Kind::kBoot, .node = at.id, .incarnation = at.node.incarnation});
}

// --- what chaos does

void DiskController::remove_fault(World& w, std::uint32_t id) {
  const auto ended = faults_.remove(id);
  if (!ended || ended->kind != DiskFault::Kind::kLies) return;
  for (const NodeId id_of_liar : ended->nodes) {
    const Node& n = w.node(id_of_liar);
    for (std::size_t s = 0; s < n.services; ++s) {
      Service& service = w.services_[n.first_service + s];
      if (service.storage) service.storage->flush();
    }
  }
}

std::uint64_t World::lose_tail(NodeId id, std::uint64_t count) {
  Node& n = node(id);
  if (n.state != Node::State::kDown) return 0;
  std::uint64_t lost = 0;
  for (std::size_t s = 0; s < n.services; ++s) {
    Service& service = services_[n.first_service + s];
    if (service.storage) lost += service.storage->lose_tail(count);
  }
  return lost;
}

std::uint64_t World::rot_bits(NodeId id, std::uint64_t count, Rng draws) {
  const Node& n = node(id);
  const auto places_of = [&](std::size_t s) {
    const Service& service = services_[n.first_service + s];
    return service.storage ? service.storage->places() : 0;
  };
  std::uint64_t places = 0;
  for (std::size_t s = 0; s < n.services; ++s) places += places_of(s);
  if (places == 0) return 0;
  for (std::uint64_t k = 0; k < count; ++k) {
    std::uint64_t place = draws.below(places);
    std::size_t s = 0;
    for (; place >= places_of(s); ++s) place -= places_of(s);
    services_[n.first_service + s].storage->rot(place, draws.next());
  }
  return count;
}

/// Returns when the writing ends, counted from now.
Duration DiskController::queue_for_writing(const World& w, const Site& at, Duration writing) const {
  if (w.placement() == nullptr) return writing;
  Time& free = written_at_[at.id];
  free = std::max(free, w.now()) + writing;
  return free - w.now();
}

}  // namespace seedbed
