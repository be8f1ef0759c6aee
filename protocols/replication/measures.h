// The outage and the data loss that follow a failure, measured from its detection by the monitor.
#pragma once

#include "protocols/replication/chain.h"
#include "protocols/replication/chain_monitor.h"
#include "protocols/replication/monitor.h"
#include "protocols/replication/server.h"
#include "sim/check/invariant.h"
#include "sim/check/measure.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed::replication {

/// The time from the monitor's first reconfiguration until `Derived::is_back(world)`.
template <class Derived>
class Outage : public Measure<Derived> {
 public:
  void look(const World& world, NodeId) override {
    if (!since_ && epoch_of_monitor(world) > 1) {
      since_ = world.now();
      static_cast<Derived*>(this)->begin(world);
    }
    if (since_ && static_cast<const Derived*>(this)->is_back(world)) back_ = world.now();
  }
  std::optional<std::int64_t> value() const override {
    return back_ ? std::optional((*back_ - *since_).count()) : std::nullopt;
  }

  void begin(const World&) {}

 protected:
  static const Chain* chain_of(const World& world) {
    const ChainMonitor* const monitor = Servers<ChainMonitor>(world)[kMonitorId];
    return monitor == nullptr ? nullptr : &monitor->chain();
  }

 private:
  static Epoch epoch_of_monitor(const World& world) {
    const Monitor* const monitor = Servers<Monitor>(world)[kMonitorId];
    const Chain* const chain = chain_of(world);
    return monitor != nullptr ? monitor->epoch() : chain != nullptr ? chain->epoch : 0;
  }

  std::optional<Time> since_;
  std::optional<Time> back_;
};

/// It ends when the next leader can acknowledge a write, or the next head of a chain has one.
class WriteOutage : public Outage<WriteOutage> {
 public:
  bool is_back(const World& world) const;
};

/// The time from a follower's removal from the in-sync set until the leader commits again.
class FollowerOutage : public Measure<FollowerOutage> {
 public:
  void look(const World& world, NodeId touched) override;
  std::optional<std::int64_t> value() const override { return waited_; }

 private:
  Index acknowledged_ = 0;
  std::optional<Time> since_;
  std::optional<std::int64_t> waited_;
};

/// The number of writes that the first leader acknowledged and the second one lacks.
class Lost : public Measure<Lost> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World&) override;

 private:
  Index acknowledged_ = 0;
  std::optional<Index> kept_;
};

/// It ends when the next tail receives a read.
class ReadOutage : public Outage<ReadOutage> {
 public:
  bool is_back(const World& world) const;
};

/// It ends when the tail has the entries that the head had when a middle server was removed.
class ChainRepairTime : public Outage<ChainRepairTime> {
 public:
  void begin(const World& world);
  bool is_back(const World& world) const;

 private:
  Index value_ = 0;
};

/// Counts the acknowledged writes that the current leader or head lacks. Without one, the counts
/// from the history stay.
void count_writes(const World& world, metrics::WriteCounts& counts);

}  // namespace seedbed::replication
