// The subsystems of a World, apart from Streams (streams.h). Each owns its state and is a friend of
// World. A World is copyable, so they keep no pointer to it and take it as an argument instead.
#pragma once

#include <algorithm>
#include <map>

#include "sim/base/flat_map.h"
#include "sim/world/exchange.h"
#include "sim/world/faults/clock_fault.h"
#include "sim/world/faults/disk_fault.h"
#include "sim/world/faults/slow_processors.h"
#include "sim/world/faults/traitor.h"
#include "sim/world/node_cores.h"
#include "sim/world/streams.h"

namespace seedbed {

/// Sends the messages that need more than a latency, and keeps those that a fault holds or replays.
class LinkLayer {
 public:
  static void send(World& w, const Site& from, MessageKey key, Event arrival);
  /// Sends a message after any Byzantine behaviour has been applied to it.
  static void send_to_process(World& w, const Site& from, MessageKey key, Event arrival);
  void release(World& w, std::uint32_t overlay);
  static Payload corrupt(World& w, const MessageKey& key, Payload payload, Fate& fate);
  /// Returns the time until the last byte has left the node.
  static Duration transmit(World& w, const Site& from, NodeId to, const PayloadHeader& header);
  /// When the last of the node's links with a bandwidth has sent its queue.
  Time busy_until(NodeId from) const;

 private:
  struct KeptMessage {
    std::uint32_t overlay = 0;
    Duration latency;
    Event arrival;
  };
  void keep(World& w, const MessageKey& key, const Event& arrival, Fate& fate);

  std::vector<KeptMessage> kept_;
  std::map<std::pair<NodeId, NodeId>, Time> free_at_;  // Of the links with a bandwidth.
};

/// The nodes that are or were Byzantine, and their effect on messages.
class ByzantineNodes {
 public:
  void add_behaviour(std::string_view name, std::shared_ptr<const ProcessBase> rules) {
    behaviours_.emplace(name, std::move(rules));
  }
  std::shared_ptr<const ProcessBase> behaviour(std::string_view name) const;
  void betray(World& w, NodeId id, Betrayal how);
  void repent(World& w, NodeId id);
  bool contains(NodeId n) const { return std::ranges::count(traitors_, n, &Traitor::node) > 0; }
  const std::vector<Traitor>& all() const { return traitors_; }
  void send(World& w, const Site& from, const MessageKey& key, Event arrival);

 private:
  static void add_twin(World& w, NodeId id);
  bool is_heard(const World& w, const Site& from, NodeId to) const;
  Payload as_told(World& w, const MessageKey& key, Payload payload);
  void remember(World& w, NodeId traitor, const MessageKey& key, Payload payload);
  void replay_to(World& w, const Site& from, const MessageKey& key, Event arrival);

  std::vector<Traitor> traitors_;
  std::map<std::string_view, std::shared_ptr<const ProcessBase>> behaviours_;
};

/// Changes the rates of clocks for clock faults and NTP.
class ClockRates {
 public:
  std::uint32_t add_fault(World& w, ClockFault fault);
  void remove_fault(World& w, std::uint32_t id);
  static void start_polls(World& w);
  void poll(World& w, std::uint32_t phase);

 private:
  static void ask_for_time(World& w, NodeId n, Pace& pace);
  template <class Change>
  void change_paces(World& w, const std::vector<NodeId>& nodes, Change change);

  ActiveFaults<ClockFault> faults_;
  FlatMap<std::uint32_t, Pace> paces_;  // By node id; no entry for a clock that only drifts.
};

/// Schedules work on the cores of all nodes, and applies the fault `slow`.
class CpuScheduler {
 public:
  std::uint32_t add_fault(World& w, SlowProcessors slow);
  void remove_fault(World& w, std::uint32_t id);
  Duration slowed(NodeId n, Duration work) const { return seedbed::slowed(faults_, n, work); }
  void set_cores(const World& w, NodeId id, std::uint32_t cores);
  void compute(World& w, const Site& at, Duration cpu, Payload tag);
  void plan_work_again(World& w, NodeId id);
  void drop_work(World& w, NodeId id);
  NodeCores* cores_of(NodeId n) {
    return n.value <= node_cores_.size() ? node_cores_[n.value - 1].get() : nullptr;
  }
  const NodeCores* cores_of(NodeId n) const { return const_cast<CpuScheduler*>(this)->cores_of(n); }

 private:
  void begin_work(World& w, NodeId id, NodeCores::Work work);
  void mark_slow(World& w, const std::vector<NodeId>& nodes);

  ActiveFaults<SlowProcessors> faults_;
  std::vector<Cloned<NodeCores>> node_cores_;  // By node; null until the node has work.
};

/// Starts and completes the fsyncs of all disks, and applies disk faults.
class DiskController {
 public:
  std::uint32_t add_fault(DiskFault fault) { return faults_.add(std::move(fault)); }
  std::uint64_t touched_by(std::uint32_t id) const { return faults_.touched_by(id); }
  void remove_fault(World& w, std::uint32_t id);
  static DiskMoment moment(const World& w, const Site& at);
  DiskCondition condition(const World& w, const Site& at) const {
    return condition_of(faults_, moment(w, at));
  }
  /// Counts an operation that the node's faults of this kind have affected through `condition`.
  void count_operation(const Site& at, DiskFault::Kind kind) const;
  static void open_storage(const World& w, const Site& at);
  /// Crashes the node and returns true if its records and logs cannot be read at boot.
  bool fails_to_boot(World& w, const Site& at) const;
  void begin_sync(World& w, const Site& at) const;
  void reach_disk(const World& w, const Site& at) const;
  void finish_sync(World& w, const Site& at) const;
  static void when_synced(World& w, const Site& at, Payload tag);

 private:
  void sync_under_faults(const World& w, const Site& at) const;
  static void crash_for_a_while(World& w, const Site& at);
  static void fail_sync(World& w, const Site& at);

  Duration queue_for_writing(const World& w, const Site& at, Duration writing) const;

  ActiveFaults<DiskFault> faults_;
  /// By node: the components of a node share its disk's bandwidth, which is taken until then.
  mutable std::map<NodeId, Time> written_at_;
};

}  // namespace seedbed
