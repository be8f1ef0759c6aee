// How nodes stop, pause, and come back: what chaos asks for.
#include "sim/world/context.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr std::uint64_t kTorn = hash_text("torn");

/// Makes everything that was written durable at once.
void write_through(Storage& storage) {
  if (storage.find<FileStore>(nullptr) != nullptr) {
    Disk disk(storage);
    for (const std::string& path : disk.list()) disk.sync(path);
    disk.sync_directory();
  }
  storage.flush();
  storage.apply(storage.syncing_writes());
  storage.begin_sync();
  storage.apply(storage.syncing_writes());
}

}  // namespace

void World::crash(NodeId id, Probability torn) {
  Node& n = node(id);
  if (n.state != Node::State::kUp) return;
  for (std::size_t s = 0; s < n.services; ++s) {
    const Site at = site(id, n, ServiceId{static_cast<std::uint8_t>(s)});
    if (!at.service.storage) continue;
    const std::uint64_t bits = DiskController::moment(*this, at).draw(kTorn);
    at.service.storage->lose_power(now(), bits, decide(bits, torn));
  }
  stop(id, n);
}

void World::stop(NodeId id, Node& n) {
  n.state = Node::State::kDown;
  work_ = {};
  n.holds &= Node::kSlow | Node::kMetered;  // that is the machine's, not the process's
  n.wake_scheduled = false;
  while (n.has_mail()) {
    if (const Payload p = n.inbox->pop().event.payload) pool_.release(p);
  }
  for (std::size_t s = 0; s < n.services; ++s) {
    const Site at = site(id, n, ServiceId{static_cast<std::uint8_t>(s)});
    if (at.service.storage) at.service.storage->forget([this](Payload p) { pool_.release(p); });
    if (placement_ && placement_->is_ideal(id)) keep_process(at.service);
    services_.stop(at.service);
    at.service.role = 0;
  }
  cpus_.drop_work(*this, id);
  processors_.drop(*this, id);
  role_changes_.append({now(), id, {}, kDown, 0});
}

/// Makes the service boot from the state that its process has now.
void World::keep_process(Service& service) {
  if (service.process == nullptr) return;
  void* const memory = ::operator new(service.process->size());
  service.prototype =
      number_of(std::shared_ptr<const ProcessBase>(service.process->clone_to(memory)));
}

void World::restart(NodeId id) {
  if (node(id).state != Node::State::kDown) return;
  scheduler_.at(now(), 0, {.head = Event::Kind::kBoot, .node = id});
}

void World::handle_at_once(NodeId id, Payload tag) {
  const Site at = site(id, node(id), {});
  SEEDBED_ASSERT(at.service.process != nullptr, "World::tell requires a node that is up");
  Context ctx(*this, at);
  at.service.process->handle(ctx, {}, pool_.header(tag));
  pool_.release(tag);
  if (work_ > Duration{}) detail::Processors::begin_work(*this, at);
  work_ = {};
  note_role(at, at.service.process->role());
}

void World::terminate(NodeId id) {
  Node& n = node(id);
  if (n.state != Node::State::kUp) return;
  if (prototype(id).handles(kPayloadType<Terminate>)) {
    // This is no event of its own, which would wait behind the mail of a paused or busy node.
    tell(id, Terminate{});
    while (n.is_paused()) resume(id);
    return;
  }
  for (std::size_t s = 0; s < n.services; ++s) {
    Service& of_node = services_[n.first_service + s];
    if (of_node.storage) write_through(*of_node.storage);
  }
  stop(id, n);
}

void World::relaunch(NodeId id) {
  // A machine that has crashed since then comes back when the crash ends.
  if (!prototype(id).handles(kPayloadType<Relaunch>)) return restart(id);
  if (is_up(id)) inject(id, {}, Relaunch{});
}

void World::kill(NodeId id) {
  crash(id, disk_config(id).torn);
  node(id).state = Node::State::kGone;
}

void World::wipe(NodeId id) {
  Node& n = node(id);
  if (n.state != Node::State::kDown) return;
  for (std::size_t s = 0; s < n.services; ++s) services_[n.first_service + s].storage.reset();
}

void World::join(NodeId id) {
  Node& n = node(id);
  if (n.state != Node::State::kSpare) return;
  n.state = Node::State::kDown;
  restart(id);
}

void World::say_goodbye(NodeId id) {
  Node& n = node(id);
  for (std::size_t s = 0; s < n.services && !n.is_paused(); ++s) {
    const Site at = site(id, n, ServiceId{static_cast<std::uint8_t>(s)});
    Context ctx(*this, at);
    at.service.process->leave(ctx);
  }
}

void World::leave(NodeId id) {
  if (!is_up(id)) return;
  say_goodbye(id);
  crash(id, {});
  node(id).state = Node::State::kGone;
}

void World::pause(NodeId id) {
  Node& n = node(id);
  SEEDBED_ASSERT((n.holds & Node::kPauses) != Node::kPauses, "{} pauses of one node",
                 Node::kPauses);
  ++n.holds;
  cpus_.plan_work_again(*this, id);
}

void World::resume(NodeId id) {
  Node& n = node(id);
  if (!n.is_paused()) return;
  --n.holds;
  cpus_.plan_work_again(*this, id);
  schedule_wake(n, id);
}

void World::redraw(std::uint64_t salt) {
  config_.seed = hash_of(config_.seed, salt);
  network_.redraw(salt);
  for (std::size_t i = 0; i < services_.size(); ++i) {
    Service& service = services_[i];
    service.rng = Rng(hash_of(service.rng.next(), salt));
    if (service.storage) service.storage->redraw(salt);
  }
}

}  // namespace seedbed
