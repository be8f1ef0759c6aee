// Finds the replicas that cannot catch up under load. No check does, because the liveness
// invariants wait until the clients have stopped.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/time.h"
#include "sim/run/monitor.h"

namespace seedbed::detail {

struct ReplicaLag {
  NodeId server;
  std::uint64_t entries = 0;  // Another server knows that this many more are committed.
  Duration age;               // The clients took at least this long to produce them.
  Duration undisturbed;       // The time since the last fault.
};

/// Compares the servers' logs (sim/protocol/log_view.h) when the clients are due to stop. It finds
/// nothing if the protocol's recovery time has not passed since the last fault.
class LagMonitor : public MonitorOf<LagMonitor> {
 public:
  static std::span<const ReplicaLag> lags_of(const Run& run);
  void on_milestone(Run& run, Milestone milestone) override;

 private:
  std::vector<ReplicaLag> lags_;
};

}  // namespace seedbed::detail
