// The effect of faults and load on a run's clients, computed from its history.
// tools/guides/metrics.md and comparisons.md define each metric.
//
//   for (const Impact::Incident& incident : impact_of(run).incidents) ... incident.recovery
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "sim/run/cost_meter.h"
#include "sim/run/run.h"
#include "sim/workload/metrics/availability.h"
#include "sim/workload/metrics/capacity.h"
#include "sim/workload/metrics/measurement.h"
#include "sim/workload/metrics/outcome.h"

namespace seedbed {

struct Impact {
  /// A fault, or several overlapping faults. All effects until the next one are attributed to it.
  struct Incident {
    Time from, until;
    std::set<std::string_view> faults;
    std::set<NodeId> on;
    Duration unanswered;            // The longest gap.
    std::optional<bool> recovered;  // Empty if there were too few operations to tell.
    /// If recovered, the time from its start until 90% were served again.
    Duration recovery;
    std::uint64_t failed = 0, unknown = 0;  // Unavailable and unknown operations in that time.
    /// Clients with such an operation or an unusually long wait.
    std::set<NodeId> clients;
  };
  /// A period with a constant request rate.
  struct LoadStep {
    Time from;
    std::uint64_t asked_millihertz = 0, acknowledged_millihertz = 0;
    std::optional<Duration> p50, p99;  // Latencies of acknowledged operations.
  };

  struct Period {
    Time from, until;
  };
  /// The service while at least one fault was in effect.
  struct DuringFaults {
    bool covers(Time at) const;

    std::vector<Period> periods;  // They are in order, and do not overlap.
    std::uint64_t throughput_millihertz = 0;
    std::optional<Duration> p50, p99;  // Latencies of successful operations that began then.
  };

  std::optional<Probability> availability;  // Empty if there were no requests.
  std::vector<Incident> incidents;
  std::vector<LoadStep> load;       // Empty unless the rate changes.
  std::optional<std::size_t> knee;  // The step with the best ratio of throughput to median latency.

  Period observed;  // `availability` is a fraction of this period.
  Duration outage_threshold;
  std::vector<metrics::Gap> long_gaps;  // The gaps that are outages under the lowest threshold.
  metrics::OutcomeCounts outcomes;      // These exclude the final reads.
  std::optional<DuringFaults> during_faults;
  std::optional<metrics::Capacity> capacity;  // In millihertz; set if `load` is not empty.

  metrics::Window window;
  std::uint64_t acknowledged = 0;  // In the window, as are the costs.
  detail::WindowCosts costs;
  /// The operations that began in the window and whose requests are recorded, and those requests.
  std::uint64_t attempted = 0, attempts = 0;
};

/// Covers the period in which the workload ran.
Impact impact_of(const Run& run);

}  // namespace seedbed
