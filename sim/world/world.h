// The world: nodes, their clocks and disks, the network between them, and the one queue of events
// that drives them all. A value: a copy continues exactly as the original would.
//
//   World world(config, /*servers=*/3);
//   for (...) world.add_node({prototype});
//   while (auto step = world.step()) ...          // one event; what it touched
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/ids.h"
#include "sim/kernel/payload.h"
#include "sim/kernel/scheduler.h"
#include "sim/world/config.h"
#include "sim/world/disk.h"
#include "sim/world/faults/fault_points.h"
#include "sim/world/history.h"
#include "sim/world/late_events.h"
#include "sim/world/membership.h"
#include "sim/world/network.h"
#include "sim/world/node.h"
#include "sim/world/node_view.h"
#include "sim/world/observer.h"
#include "sim/world/placement.h"
#include "sim/world/processors.h"
#include "sim/world/subsystems.h"

namespace seedbed {

using TimerId = EventId;

struct MessageCounts {
  std::uint64_t sent = 0;
  std::uint64_t delivered = 0;
  std::uint64_t lost = 0;
  std::uint64_t duplicated = 0;
  std::uint64_t cut = 0;  // by a partition, or because the receiver was down
  std::uint64_t bytes = 0;
};

struct RoleChange {
  Time at;
  NodeId node;
  ServiceId service;
  std::string_view role;
  std::uint64_t epoch = 0;
};

/// The role of a node that has crashed, or whose programs have ended.
inline constexpr std::string_view kDown = "down";

/// A process that lists these two models a whole machine. The fault `sigkill` leaves it running,
/// and tells it when to kill its programs and when to start them again.
struct Terminate {};
struct Relaunch {};

/// What one event did. `action` is the number of an action that is now due; `node` is the node
/// whose process ran, or nobody.
struct Step {
  Event::Kind kind = Event::Kind::kAction;
  NodeId node;
  ServiceId service;
  std::uint32_t action = 0;
  const Service* ran = nullptr;  // until the next event; null where no process may have changed
};

namespace detail {
/// How long new work would wait for each of a node's resources.
struct Backlog {
  Duration cpu;
  Duration disk;
  Duration uplink;
};
/// A rolling restart, given by the index of its record, has stopped this server.
struct ServerUpgrade {
  NodeId server;
  std::size_t record = 0;
};
}  // namespace detail

/// Constructs a process as it is before its boot.
using ProcessFactory = std::function<std::unique_ptr<ProcessBase>()>;

class World {
 public:
  /// `spares` are servers that the world begins without, and that may join it.
  World(const WorldConfig& config, std::uint32_t servers, std::uint32_t spares = 0);

  /// Adds the next node, with one service for each prototype; it boots after `delay`, but for
  /// the spares: those come right after the servers, before everybody else.
  NodeId add_node(std::vector<std::shared_ptr<const ProcessBase>> services, Duration delay = {});
  /// Services with this prototype boot as a new process from `factory` instead of as a copy, so
  /// that no two incarnations share what the prototype holds through a pointer.
  void construct_afresh(const ProcessBase& prototype, ProcessFactory factory);

  /// Says which component each service of the servers is. Call it before the first event.
  void place(std::shared_ptr<const detail::Placement> placement) {
    placement_ = std::move(placement);
    views_.resize(servers_);
  }
  /// Null unless the protocol is a design.
  const detail::Placement* placement() const { return placement_.get(); }

  /// Takes the earliest event and lets it happen; false when there is none. What it did is written
  /// where it is wanted: handed on in 16 bytes at a time it would be read before it is written.
  bool step(Step& step);
  std::optional<Step> step() {
    std::optional<Step> made(std::in_place);
    if (!step(*made)) made.reset();
    return made;
  }

  Time now() const { return scheduler_.now(); }
  std::uint64_t events() const { return events_; }
  std::uint64_t digest() const { return digest_; }
  std::uint64_t digest(NodeId n) const { return node(n).digest; }
  /// n1 to n`servers` are servers: those that were there at the beginning, and spares.
  std::uint32_t servers() const { return servers_; }
  std::uint32_t initial_servers() const { return initial_servers_; }
  const NodeNames& names() const { return names_; }
  void set_names(const NodeNames& names) { names_ = names; }
  std::uint32_t nodes() const { return static_cast<std::uint32_t>(nodes_.size()); }
  const MessageCounts& messages() const { return messages_; }
  /// Forced writes: how often a disk was asked to sync.
  std::uint64_t syncs() const { return syncs_; }
  const SharedLog<RoleChange>& role_changes() const { return role_changes_; }
  const std::vector<std::pair<std::string_view, std::uint64_t>>& metrics() const {
    return metrics_;
  }
  /// Those that were reached so far.
  const std::vector<FaultPointCount>& fault_points() const { return fault_points_.counts(); }
  /// Whose event was the last one: for an assertion that failed in it.
  NodeId acting() const { return acting_; }
  /// What a process was handling when it threw, "Ping round=7 from n2"; "" where it was not.
  const std::string& failed_in() const { return failed_in_; }
  std::size_t living_payloads() const { return pool_.living(); }
  const PayloadPool& payloads() const { return pool_; }
  std::size_t pending_events() const { return scheduler_.pending(); }
  /// No event comes before this time.
  Time next_event_at() const { return scheduler_.next_time(); }

  bool is_up(NodeId n) const { return node(n).state == Node::State::kUp; }
  bool is_paused(NodeId n) const { return node(n).is_paused(); }
  /// A server that has not joined yet.
  bool is_spare(NodeId n) const { return node(n).state == Node::State::kSpare; }
  /// It has failed permanently, or left.
  bool is_gone(NodeId n) const { return node(n).state == Node::State::kGone; }
  /// Whether a server belongs to the cluster now. Selectors and clients ignore all others.
  bool is_member(NodeId n) const { return !is_spare(n) && !membership_.excludes(n); }
  const detail::Membership& membership() const { return membership_; }
  detail::Membership& membership() { return membership_; }
  /// Counts the boots of a node.
  std::uint32_t incarnation(NodeId n) const { return node(n).incarnation; }
  /// When its processor is through with what it has handled so far.
  Time busy_until(NodeId n) const { return node(n).busy_until; }
  detail::Backlog backlog(NodeId n) const;
  /// Null while the node is down.
  const ProcessBase* process(NodeId n, ServiceId s) const { return service(node(n), s).process; }
  /// The node's first process, or one that shows all of its components.
  const ProcessBase* process(NodeId n) const {
    const ProcessBase* const first = process(n, {});
    if (placement_ == nullptr || first == nullptr || n.value > servers_) [[likely]]
      return first;
    return &(views_[n.value - 1] = {*this, n});
  }
  std::uint32_t services(NodeId n) const { return node(n).services; }
  /// The same, if it is of this type: a traitor's is of none, whatever it runs.
  const ProcessBase* process(NodeId n, ServiceId s, const ProcessType& type) const {
    const Service& at = service(node(n), s);
    return types_[at.prototype] == &type ? at.process : nullptr;
  }
  /// The process that the service starts from at each boot.
  const ProcessBase& prototype(NodeId n, ServiceId s = {}) const {
    return *prototypes_[service(node(n), s).prototype];
  }
  /// Of which type its process is, up or down.
  const ProcessType& type(const Service& s) const { return *types_[s.prototype]; }
  const NodeClock& clock(NodeId n) const {
    SEEDBED_ASSERT(n.value - 1 < clocks_.size(), "there is no node {}", n.value);
    return clocks_[n.value - 1];
  }
  Recovered durable(NodeId n, ServiceId s = {}) const {
    return Recovered(service(node(n), s).storage.get());
  }

  /// No write of the process waits for the disk, so `durable` has all but its lazy writes.
  bool is_synced(NodeId n, ServiceId s) const { return !service(node(n), s).dirty(); }
  /// The same for all services of the node.
  bool is_synced(NodeId n) const {
    for (ServiceId s; s.value < services(n); ++s.value) {
      if (!is_synced(n, s)) return false;
    }
    return true;
  }
  /// From the calm phase on, this is the `calmed` configuration.
  const WorldConfig& config() const { return config_; }
  /// When the calm phase began; none before that.
  std::optional<Time> calm_since() const { return calm_since_; }
  /// When the last fault ended, including the backlog on disks and links. It is in the future while
  /// a backlog drains, and `never` during the fault phase.
  Time settled_since() const { return std::max(faults_end_, backlog_until_); }
  void note_end_of_faults(Time end) { faults_end_ = end; }

  /// Call this before the first event. It makes `exchange` and `timer_due` available.
  void record_exchanges() { records_exchanges_ = true; }
  bool records_exchanges() const { return records_exchanges_; }
  /// What the handler of the last event received and sent, until `forget_exchange`.
  const Exchange& exchange() const { return exchanges_.last(); }
  void forget_exchange() { exchanges_.forget(pool_); }
  /// When a timer of this node fires, unless a clock fault moves it; now if it waits for the
  /// processor; none if it has fired or was cancelled.
  std::optional<Time> timer_due(NodeId n, TimerId timer) const;

  /// Clients write through this, so the history learns the event without a cost to other events.
  History& history() {
    history_.begin_event(events_);
    return history_;
  }
  const History& history() const { return history_; }
  Network& network() { return network_; }
  const Network& network() const { return network_; }
  /// From here on everything that is drawn comes out otherwise; what is under way, and timers that
  /// are armed, stay.
  void redraw(std::uint64_t salt);
  /// Replaces all observers with this one, or with none. `observers().add` keeps the others.
  void observe(Observer* observer) { observers_.reset(observer); }
  ObserverList& observers() { return observers_; }

  /// For chaos and the run itself. A step with kind kAction and this number comes at `at`.
  void schedule_action(Time at, std::uint32_t action);
  /// Loses the process, what was not synced and what waited to be sent. Only if up.
  void crash(NodeId n, Probability torn);
  /// Boots again, with what its disk still has. Only if down.
  void restart(NodeId n);
  /// Kills the process but keeps all that it has written, synced or not. Only if up.
  void terminate(NodeId n);
  /// Starts what `terminate` has killed.
  void relaunch(NodeId n);
  /// A fault notes an upgrade, and the run then replaces what the server boots next.
  void note_upgrade(detail::ServerUpgrade upgrade) { upgrades_.push_back(upgrade); }
  const std::vector<detail::ServerUpgrade>& upgrades() const { return upgrades_; }
  void replace_prototype(NodeId n, std::shared_ptr<const ProcessBase> prototype, ServiceId s = {});
  /// Gives an entry of the network's `links` new ends.
  void move_link(std::size_t index, std::span<const NodeId> from, std::span<const NodeId> to);
  /// Each client's value takes this many more bytes in messages and on disks. Set it before a boot.
  void pad_values(std::uint32_t bytes) { pool_.pad_values(bytes); }
  /// Crashes, never to return.
  void kill(NodeId n);
  /// The disk is an empty one. Only while it is down.
  void wipe(NodeId n);
  /// A spare boots for the first time.
  void join(NodeId n);
  /// Lets its processes tell the others that it is about to stop. Only if up.
  void say_goodbye(NodeId n);
  /// Stops for good, after its processes have said goodbye. Only if up.
  void leave(NodeId n);
  /// Stops the processor; pauses nest. What arrives meanwhile is handled after the last resume.
  void pause(NodeId n);
  void resume(NodeId n);
  void jump_wall_clock(NodeId n, Duration by) { clocks_[n.value - 1].wall_offset += by; }
  /// Both clocks, as a machine's own clock may come back from a restart. Only while it is down.
  void skew_clock(NodeId n, Duration by) {
    if (node(n).state == Node::State::kDown) clocks_[n.value - 1].offset += by;
  }
  /// Until the id that these return is passed to `remove_clock_fault` or `restore_processors`.
  std::uint32_t add_clock_fault(ClockFault f) {
    return clock_rates_.add_fault(*this, std::move(f));
  }
  void remove_clock_fault(std::uint32_t id) { clock_rates_.remove_fault(*this, id); }
  std::uint32_t slow_processors(SlowProcessors f) { return cpus_.add_fault(*this, std::move(f)); }
  void restore_processors(std::uint32_t id) { cpus_.remove_fault(*this, id); }
  /// Until the id that this returns is passed to `remove_disk_fault`.
  std::uint32_t add_disk_fault(DiskFault fault) { return disks_.add_fault(std::move(fault)); }
  void remove_disk_fault(std::uint32_t id) { disks_.remove_fault(*this, id); }
  /// How many disk operations that fault has applied to, also after its removal.
  std::uint64_t touched_by_disk_fault(std::uint32_t id) const { return disks_.touched_by(id); }
  /// The last `count` durable entries of each log are gone when the node boots again: a bad sector.
  /// Only while it is down. Returns how many there were.
  std::uint64_t lose_tail(NodeId n, std::uint64_t count);
  /// So many bits flip on the disk, anywhere. Returns how many: 0 where nothing is durable.
  std::uint64_t rot_bits(NodeId n, std::uint64_t count, Rng draws);
  /// Removes an overlay that holds or replays messages. Those that it kept set out now.
  void release_messages(std::uint32_t overlay) { links_.release(*this, overlay); }
  /// From now on the archive keeps the messages, of which `redeliver` lets one arrive again.
  void archive_messages() { archive_.turn_on(), network_.handle_each_message(); }
  const detail::MessageArchive& archive() const { return archive_; }
  void redeliver(const detail::MessageArchive::Message& m) { archive_.redeliver(*this, m); }
  /// The pending timers of these nodes wait until the result is passed to `release_timers`.
  std::uint32_t delay_timers(std::vector<NodeId> nodes) {
    return timer_delays_.add_fault(*this, std::move(nodes));
  }
  void release_timers(std::uint32_t id) { timer_delays_.remove_fault(*this, id); }
  /// Begins the calm phase: from now on the configuration is `calmed`.
  void calm_down();
  /// From now on the configuration is `relieved` (relief.h).
  void lift_capacity_limits();
  /// If the servers wait only for their timers, moves those forward so that the first is due at
  /// once, but by at most `most`. Returns by how much. No clock changes.
  Duration hasten_timers(Duration most);
  /// A slow sync, an uplink's backlog or a stalled stream can outlast the fault that caused it. The
  /// last of them so far ends at this time.
  Time backlog_until() const { return backlog_until_; }
  /// A way to deceive the others that a protocol has: from then on `deceiver` of that name.
  void add_deceiver(std::string_view name, std::shared_ptr<const ProcessBase> rules) {
    byzantine_.add_behaviour(name, std::move(rules));
  }
  std::shared_ptr<const ProcessBase> deceiver(std::string_view name) const {
    return byzantine_.behaviour(name);
  }
  /// From here on it deceives the others. Nodes that run several services cannot.
  void betray(NodeId n, Betrayal how) { byzantine_.betray(*this, n, std::move(how)); }
  /// It keeps the rules again, but nobody's invariants count on it any more.
  void repent(NodeId n) { byzantine_.repent(*this, n); }
  bool is_traitor(NodeId n) const { return byzantine_.contains(n); }
  const std::vector<Traitor>& traitors() const { return byzantine_.all(); }
  /// As if a timer with this tag had just fired: scripts and tests drive protocols with it.
  template <Described T>
  void inject(NodeId n, ServiceId service, T tag) {
    arm(site(n, node(n), service), {}, pool_.make(std::move(tag)));
  }
  /// Lets the node's first service handle the tag now, without an event. Only if up.
  template <Described T>
  void tell(NodeId n, T tag) {
    handle_at_once(n, pool_.make(std::move(tag)));
  }
  const DiskConfig& disk_config(NodeId n) const { return config_.disk_of(n); }
  /// Invariants say what they read, so that `exhaust` knows what their verdict depends on.
  void note_inspected(NodeId n) const { inspected_ |= std::uint64_t{1} << n.value % 64; }
  void note_all_inspected() const { inspected_ = ~std::uint64_t{0}; }

 private:
  friend class Context;
  friend class ByzantineNodes;
  friend class ClockRates;
  friend class CpuScheduler;
  friend class DiskController;
  friend class LinkLayer;
  friend class Stepper;
  friend class Streams;
  friend class detail::MessageArchive;
  friend class detail::Processors;
  friend class detail::TimerDelays;

  Node& node(NodeId n) {
    SEEDBED_ASSERT(n.value - 1 < nodes_.size(), "there is no node {}", n.value);
    return nodes_[n.value - 1];
  }
  const Node& node(NodeId n) const { return const_cast<World*>(this)->node(n); }
  Service& service(const Node& n, ServiceId s) {
    SEEDBED_ASSERT(s.value < n.services, "a node with {} services has none with number {}",
                   n.services, s.value);
    return services_[n.first_service + s.value];
  }
  const Service& service(const Node& n, ServiceId s) const {
    return const_cast<World*>(this)->service(n, s);
  }
  Site site(NodeId id, Node& n, ServiceId s) { return {id, s, n, service(n, s)}; }

  // What a process does, on its behalf.
  [[gnu::always_inline]] void send(const Site& from, Address to, Payload payload) {
    PayloadHeader& header = pool_.header(payload);
    if (records_exchanges_) [[unlikely]]
      exchanges_.note_sent({to.node, payload, false}, header);
    if (from.service.dirty()) return send_when_synced(from, to, payload);
    send_now(from, to, payload, header);
  }
  [[gnu::always_inline]] void send_unsynced(const Site& from, Address to, Payload payload) {
    PayloadHeader& header = pool_.header(payload);
    if (records_exchanges_) [[unlikely]]
      exchanges_.note_sent({to.node, payload, true}, header);
    send_now(from, to, payload, header);
  }
  /// Returns the payload of a message that departs later.
  Payload deferred(const Site& from, Payload payload);
  void send_when_synced(const Site& from, Address to, Payload payload);
  void send_now(const Site& from, Address to, Payload payload) {
    send_now(from, to, payload, pool_.header(payload));
  }
  void send_now(const Site& from, Address to, Payload payload, const PayloadHeader& header);
  void note_backlog(Time until) { backlog_until_ = std::max(backlog_until_, until); }
  Time start_of_timer(const Site& at) const {
    return work_.count() == 0 ? now() : detail::Processors::end_of_work(*this, at.id);
  }
  TimerId arm(const Site& at, Duration local, Payload tag, bool may_be_put_off = false);
  template <Described T>
  bool is_armed_with(TimerId timer) const {
    return scheduler_.is_pending(timer) &&
           pool_.header(scheduler_.payload_of(timer)).type == &kPayloadType<T>;
  }
  bool put_off(const Site& at, TimerId timer, Duration local);
  bool disarm(Node& n, TimerId timer);
  void count(std::string_view metric, std::uint64_t by);

  void fetch_ahead();
  std::uint32_t tie_of(const MessageKey& key) const {
    return config_.tie_break == TieBreak::kRandom ? network_.tie(key) : 0;
  }
  // By value, where an event leaves the common path: one whose address nobody takes stays in
  // registers there.
  std::uint64_t account(const Event& event, const PayloadHeader* payload);
  void show(Event event, const PayloadHeader* payload);
  [[gnu::cold]] void show_deferred(Payload payload, bool may_be_put_off = false);
  [[gnu::noinline]] void reach_nobody(Step& step);
  bool is_stale(const Event& event, const Node& n);
  void queue(Node& n, Scheduler<Event>::Due due);
  void schedule_wake(Node& n, NodeId id);
  void happen(const Scheduler<Event>::Due& due, Node& n, PayloadHeader* payload, Step& step);
  void wake(Event event, Node& n, Step& step);
  std::uint32_t number_of(std::shared_ptr<const ProcessBase> prototype);
  void handle_at_once(NodeId id, Payload tag);
  void stop(NodeId id, Node& n);
  void keep_process(Service& service);
  void boot(NodeId n, std::uint32_t after);
  bool start(const Site& at);
  const Service* handle(const Event& event, Node& n, PayloadHeader* payload);
  /// After a process ran: starts a sync if it wrote, keeps the processor busy, notes its role.
  void settle(const Site& at);
  void note_role(const Site& at, std::string_view role);

  WorldConfig config_;
  std::uint32_t initial_servers_;
  std::uint32_t servers_;
  PayloadPool pool_;
  Scheduler<Event> scheduler_;
  Network network_;
  Streams streams_;
  PagedVector<Node> nodes_;
  PagedVector<NodeClock> clocks_;
  Services services_;
  std::vector<std::shared_ptr<const ProcessBase>> prototypes_;
  std::vector<const ProcessType*> types_;  // beside them
  std::vector<std::pair<const ProcessBase*, ProcessFactory>> factories_;  // By prototype.
  std::vector<std::string_view> roles_{""};
  Lookahead objects_ahead_{6};
  Lookahead processes_ahead_{3};
  DiskController disks_;
  CpuScheduler cpus_;
  detail::Processors processors_;
  Duration work_;  // What the running handler has charged so far; negative if it halts its node.
  ClockRates clock_rates_;
  ByzantineNodes byzantine_;
  FaultPoints fault_points_;
  History history_;
  MessageCounts messages_;
  SharedLog<RoleChange> role_changes_;
  std::vector<std::pair<std::string_view, std::uint64_t>> metrics_;
  NodeId acting_;
  std::uint64_t events_ = 0;
  std::uint64_t digest_;
  ObserverList observers_;
  std::uint64_t syncs_ = 0;
  std::string failed_in_;
  NodeNames names_{.servers = servers_};
  LinkLayer links_;
  Time backlog_until_;
  Time faults_end_ = Time::never();
  std::optional<Time> calm_since_;
  bool records_exchanges_ = false;
  ExchangeRecorder exchanges_;
  mutable std::uint64_t inspected_ = 0;
  detail::MessageArchive archive_;
  detail::TimerDelays timer_delays_;
  std::vector<detail::ServerUpgrade> upgrades_;
  detail::Membership membership_;
  std::shared_ptr<const detail::Placement> placement_;
  mutable std::vector<detail::NodeView> views_;  // `process` binds one anew before each use.
};

}  // namespace seedbed
