// Measures the load on each service of the workload `calls`, and counts the writes that were lost
// or applied twice. A protocol supplies the implementation (`Protocol::meter`). A meter is part of
// the run, not of a node, so its totals survive crashes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/ids.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed {

class World;

namespace calls {

/// The load on one service. Means cover the time in which clients send requests.
struct ServiceLoad {
  std::string service;
  std::uint64_t requests = 0;     // calls received, including retries and refused calls
  double cpu_utilization = 0;     // mean fraction of busy cores on the running instances
  double worker_utilization = 0;  // mean fraction of busy workers on the running instances
  double mean_queue = 0;          // requests waiting for a worker or a core, on all instances
  std::uint64_t max_queue = 0;
  bool overloaded = false;  // Demand exceeded capacity before the first fault.
};

struct Readings {
  std::vector<ServiceLoad> services;
  std::vector<std::pair<std::string_view, std::uint64_t>> metrics;  // from `Protocol::metrics`
  std::vector<std::string> notes;
};

class Meter {
 public:
  virtual ~Meter() = default;
  virtual std::unique_ptr<Meter> clone() const = 0;
  /// Called after every event. `touched` is the node that handled it, if any, and `faults` is the
  /// number of faults injected so far.
  virtual void look(const World& world, NodeId touched, std::size_t faults) = 0;
  virtual Readings read(const World& world) const = 0;
  /// Like `Protocol::count_writes`, for effects that only the meter has seen.
  virtual void count_writes(metrics::WriteCounts& counts) const = 0;
};

}  // namespace calls
}  // namespace seedbed
