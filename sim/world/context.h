// All that a process can see or do. One lives for the length of a handler call; never keep it.
//
//   void on(Context& ctx, const Envelope& from, const RequestVote& m) {
//     ctx.save(HardState{current_term_, voted_for_});           // durable before anything ...
//     ctx.reply(from, RequestVoteReply{current_term_, true});   // ... that is sent after it
//     ctx.cancel(election_timer_);
//     election_timer_ = ctx.after(ctx.rng().between({150_ms, 300_ms}), ElectionTimeout{});
//   }
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <type_traits>

#include "sim/world/disk.h"
#include "sim/world/world.h"

namespace seedbed {

/// The other servers, by rising id, without a list of them.
class PeerView {
 public:
  class Iterator {
   public:
    constexpr Iterator(std::uint32_t at, std::uint32_t self) : at_(at), self_(self) { skip(); }
    constexpr NodeId operator*() const { return {at_}; }
    constexpr Iterator& operator++() { return ++at_, skip(), *this; }
    constexpr bool operator==(const Iterator& o) const { return at_ == o.at_; }

   private:
    constexpr void skip() { at_ += at_ == self_; }
    std::uint32_t at_;
    std::uint32_t self_;
  };

  constexpr PeerView(std::uint32_t servers, NodeId self) : servers_(servers), self_(self) {}
  constexpr Iterator begin() const { return {1, self_.value}; }
  constexpr Iterator end() const { return {servers_ + 1, self_.value}; }
  constexpr std::uint32_t size() const { return servers_ - (self_.value <= servers_ ? 1 : 0); }
  /// The k-th, from 0: for a random peer, `peers[rng.below(peers.size())]`.
  constexpr NodeId operator[](std::uint64_t k) const {
    const auto id = static_cast<std::uint32_t>(k) + 1;
    return {id + (id >= self_.value ? 1 : 0)};
  }

 private:
  std::uint32_t servers_;
  NodeId self_;
};

class Context {
 public:
  Context(World& world, const Site& site) : world_(world), site_(site) {}
  Context(const Context&) = delete;
  Context& operator=(const Context&) = delete;

  NodeId self() const { return site_.id; }
  ServiceId service() const { return site_.service_id; }
  /// Counts the boots of this node.
  std::uint32_t incarnation() const { return site_.node.incarnation; }
  /// In a design: where all components run, and this one.
  const detail::Placement& placement() const {
    SEEDBED_ASSERT(world_.placement() != nullptr, "the protocol has no components");
    return *world_.placement();
  }
  const detail::PlacedComponent& component() const { return placement()[service()]; }
  /// This node's monotonic clock: skewed, drifting, slewed, sometimes frozen, never stepping.
  /// Timers run on it.
  Time now() const { return world_.clock(self()).monotonic(world_.now()); }
  /// This node's wall clock: steps, too.
  Time wall() const { return world_.clock(self()).wall(world_.now()); }
  /// This service's own stream.
  Rng& rng() { return site_.service.rng; }
  /// 64 random bits that belong to a question, whoever asks it, and however often others draw: a
  /// call takes as long with a retry before it as without.
  std::uint64_t draw(std::string_view what, std::uint64_t key) const {
    return hash_of(world_.config_.seed, hash_text(what), key);
  }
  /// The servers that the world began with, whoever has joined or left since: all that a process
  /// knows of the others when it boots. Without self.
  PeerView peers() const { return {world_.initial_servers(), self()}; }
  /// The servers that `network.topology` links to this one, by rising id, even if a link is cut.
  /// It is empty if all servers are linked directly.
  std::span<const NodeId> neighbours() const {
    return world_.network().topology().neighbours(self());
  }
  std::uint32_t initial_servers() const { return world_.initial_servers(); }
  /// No server will ever have a higher id than this.
  std::uint32_t most_servers() const { return world_.servers(); }
  /// The names of the nodes, for processes that pass them to real programs.
  const NodeNames& names() const { return world_.names(); }
  /// Whether clients can call the server now. For workloads only: what a name service would know.
  bool has_joined(NodeId server) const {
    return world_.is_member(server) && serves_clients(server);
  }
  /// False for a server of a design that does not run the component which the clients call.
  bool serves_clients(NodeId server) const {
    return world_.placement() == nullptr || world_.placement()->serves_clients(server);
  }
  /// For workloads only: whether an administrator has ever added or removed a member.
  bool has_membership_changed() const { return world_.membership().has_changed(); }

  // --- messages. What is sent after a save or append departs once that is durable. (Inlined, so
  // that a message goes from registers to its payload: its fields have just been computed.)

  template <Described M>
  [[gnu::always_inline]] void send(Address to, M message) {
    world_.send(site_, to, world_.pool_.make(std::move(message)));
  }
  /// To the same service on another node.
  template <Described M>
  [[gnu::always_inline]] void send(NodeId to, M message) {
    send(Address{to, service()}, std::move(message));
  }
  /// To the same service of every peer: one payload, n deliveries.
  template <Described M>
  void broadcast(M message) {
    const std::uint32_t receivers = peers().size();
    if (receivers == 0) return;
    const Payload payload = world_.pool_.make(std::move(message));
    world_.pool_.retain(payload, receivers - 1);
    for (const NodeId peer : peers()) world_.send(site_, {peer, service()}, payload);
  }
  template <Described M>
  [[gnu::always_inline]] void reply(const Envelope& to, M message) {
    send(to.from, std::move(message));
  }
  /// Departs at once, durable or not. For where a paper allows it, and says why it is safe.
  template <Described M>
  [[gnu::always_inline]] void send_unsynced(Address to, M message) {
    world_.send_unsynced(site_, to, world_.pool_.make(std::move(message)));
  }
  template <Described M>
  [[gnu::always_inline]] void send_unsynced(NodeId to, M message) {
    send_unsynced(Address{to, service()}, std::move(message));
  }

  /// To the same service of each of these: one payload, n deliveries.
  template <class Nodes, Described M>
  void multicast_unsynced(const Nodes& to, M message) {
    const Payload payload = world_.pool_.make(std::move(message));
    world_.pool_.retain(payload, static_cast<std::uint32_t>(to.size()));
    for (const NodeId n : to) world_.send_unsynced(site_, {n, service()}, payload);
    world_.pool_.release(payload);
  }

  // --- timers, on the local monotonic clock

  /// `on(ctx, tag)` is called once, after `delay` (>= 0) on this node's clock, unless it is
  /// cancelled or the node crashes first.
  template <Described T>
  TimerId after(Duration delay, T tag) {
    return world_.arm(site_, delay, world_.pool_.make(std::move(tag)));
  }
  /// False if it has fired or was cancelled already. O(1).
  bool cancel(TimerId timer) { return world_.disarm(site_.node, timer); }
  /// Cancels `timer`, if it is pending, and makes another, whose tag may be of a different type.
  /// Cheaper than to say so: one that is put off at every message, as election timeouts are, waits
  /// where it is until its first delay is over. (So it comes behind what was due at the same
  /// instant when that was.)
  template <Described T>
  void restart(TimerId& timer, Duration delay, T tag) requires std::is_empty_v<T> {
    if (world_.is_armed_with<T>(timer) && world_.put_off(site_, timer, delay)) return;
    cancel(timer);
    timer = world_.arm(site_, delay, world_.pool_.make(std::move(tag)), true);
  }

  // --- the disk

  /// Replaces the durable slot of this type, atomically.
  template <Described S>
  void save(S state) {
    storage().save(std::move(state));
  }
  /// Appends to the durable log of this type, whose first entry ever has index 1.
  template <Described E>
  void append(E entry) {
    storage().append(std::move(entry));
  }
  /// The same of an entry of the process's own log, without a copy.
  template <Described E>
  void append(const SharedLog<E>& log, std::uint64_t index) {
    storage().append(log, index);
  }
  /// Drops `index` and everything after it from the durable log of this type.
  template <Described E>
  void truncate(std::uint64_t index) {
    storage().template cut_log<E>(DurableBase::Step::kTruncate, index);
  }
  /// Drops everything up to and including `index`; later entries keep their indices.
  template <Described E>
  void compact(std::uint64_t index) {
    storage().template cut_log<E>(DurableBase::Step::kCompact, index);
  }
  /// A lazy write asks for no sync, and no message waits for it. It becomes durable with the next
  /// sync that another write asks for, so a crash may lose it. All writes keep their order.
  template <Described S>
  void save_lazily(S state) {
    storage().lazily([&] { save(std::move(state)); });
  }
  template <Described E>
  void append_lazily(E entry) {
    storage().lazily([&] { append(std::move(entry)); });
  }
  template <Described E>
  void compact_lazily(std::uint64_t index) {
    storage().lazily([&] { compact<E>(index); });
  }
  /// `on(ctx, tag)` is called when all that was written so far is durable; at once if it is.
  template <Described T>
  void when_synced(T tag) {
    DiskController::when_synced(world_, site_, world_.pool_.make(std::move(tag)));
  }
  /// The lower-level door: files.
  Disk disk() { return Disk(storage(), disk_condition()); }
  /// What a crash would leave now: for who handles SyncFailed.
  Recovered durable() const { return Recovered(site_.service.storage.get()); }

  // --- the processor, and figures

  /// This handler takes so much more CPU time. Its writes, and the messages and timers that follow
  /// this call, begin when that time has been spent; what arrives meanwhile queues.
  void work(Duration cpu) const {
    SEEDBED_ASSERT(cpu.count() >= 0, "work that takes {} ns", cpu.count());
    world_.work_ += cpu;
  }
  /// The same for a time that is drawn from a distribution.
  void work(const Latency& cpu) const {
    if (!cpu.is_zero()) work(detail::Processors::draw(world_, self(), cpu));
  }
  const CpuConfig& cpu() const { return world_.config_.cpu_of(self()); }
  /// A core of this node works for so long, first come, first served (`cpu: { cores: 4 }`); then
  /// `on(ctx, tag)` is called. Messages are handled meanwhile, so a server can refuse some.
  template <Described T>
  void compute(Duration cpu, T tag) {
    world_.cpus_.compute(world_, site_, cpu, world_.pool_.make(std::move(tag)));
  }
  /// Overrides `cpu.cores` for this node until it stops. Call it before the first `compute`.
  void set_cores(std::uint32_t cores) { world_.cpus_.set_cores(world_, self(), cores); }
  /// How long work that is given now would wait for a core.
  Duration backlog() const {
    const NodeCores* const cores = world_.cpus_.cores_of(self());
    return cores == nullptr ? Duration{} : cores->backlog(world_.now());
  }
  /// This node stops after the handler, as in a crash, and does not start by itself again: for who
  /// finds that its disk has lost what it promised to keep.
  void halt() { world_.work_ = kHalts; }
  /// Adds to a figure that the results report. `metric` must outlive the run: a literal.
  void count(std::string_view metric, std::uint64_t by = 1) { world_.count(metric, by); }
  /// Records that this server has delivered a value of the workload `broadcast`, for the metrics.
  void note_delivery(std::uint64_t value) {
    world_.history().note_delivery({world_.now(), value, self()});
  }
  /// A cooperative fault point: true rarely, and only in runs that ask for it. Let something rare
  /// happen here that the protocol must live with. `name` stands in the protocol's list of them.
  bool maybe(std::string_view name) {
    if (!world_.config_.fault_points.chance) [[likely]]
      return false;
    return world_.fault_points_.takes(world_.config_.fault_points, world_.config_.seed,
                                      {site_.id, site_.service_id}, world_.now(), name);
  }

  /// Notes cost time to write, so they are made only while somebody observes the run.
  bool is_observed() const { return world_.observers_.any(); }
  void note(const detail::CallNote& note) const {
    world_.observers_.notify(&Observer::on_note, note);
  }

  /// What the clients saw: for workloads only; no protocol has a use for it.
  History& history() { return world_.history(); }
  Time true_now() const { return world_.now(); }

 private:
  friend class World;
  friend class ProgramNode;
  static constexpr Duration kHalts{-(std::int64_t{1} << 62)};
  bool is_disk_full() const { return world_.disks_.condition(world_, site_).full; }
  void count_disk_fault(DiskFault::Kind kind) const { world_.disks_.count_operation(site_, kind); }
  /// A model's next operation on a file may meet this condition, so it counts as one.
  DiskCondition disk_condition() const {
    const DiskCondition condition = world_.disks_.condition(world_, site_);
    if (condition.full) count_disk_fault(DiskFault::Kind::kFull);
    if (condition.read_error.ppb > 0) count_disk_fault(DiskFault::Kind::kError);
    return condition;
  }
  Storage& storage() {
    if (!site_.service.storage) DiskController::open_storage(world_, site_);
    return *site_.service.storage;
  }

  World& world_;
  const Site& site_;
};

}  // namespace seedbed
