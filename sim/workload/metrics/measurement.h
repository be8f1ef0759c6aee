// The measured window of a run, and the metrics that follow from its operations.
//
//   start      from (first response)          until (end of the load)
//     |----------|==============================|-------------------------|
//       start-up   operations that begin here     their late responses count,
//                  are measured                   but final reads do not
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "sim/workload/metrics/outcome.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed::metrics {

/// What a scenario and its faults determine about the window.
struct LoadPeriod {
  Time start, end;
  Time first_fault = Time::never();
  Time observed_until;  // No response after this time is known.
  Duration timeout;
  bool has_queues = false;  // Messages cost CPU time, so a backlog takes time to clear.
};

struct Window {
  Time from, until;   // `from` is never after `until`.
  Time cleared = {};  // Earlier operations wait behind the start-up, so latency omits them.
  Duration length() const { return until - from; }
};

/// A timeout or a fault also opens the window, so that a bad start cannot hide before it. If no
/// operation would begin in it, or half of the load would precede it, it opens at the start.
/// `operations` are ordered by invocation.
Window window_of(std::span<const Operation> operations, const LoadPeriod& load);

class Measurement {
 public:
  Measurement(Window window, const LoadPeriod& load);
  /// Measures all of these operations in their own window.
  Measurement(std::span<const Operation> operations, const LoadPeriod& load);

  /// Operations outside the window have no effect.
  void add(const Operation& op);

  Window window() const { return window_; }
  /// The operations that began in the window, and the earlier ones that were not served in it.
  std::uint64_t started() const { return started_; }
  std::uint64_t served() const { return served_; }
  std::uint64_t succeeded() const { return succeeded_; }
  /// The successful responses that arrived in the window. Costs are divided by this number.
  std::uint64_t acknowledged() const { return acknowledged_; }
  std::uint64_t throughput_millihertz() const;
  /// Returns them in no particular order. It is empty if no operation succeeded.
  std::vector<Duration> latencies() const;
  std::optional<Duration> latency(Probability rank) const;

 private:
  Window window_;
  LoadPeriod load_;
  std::uint64_t started_ = 0, served_ = 0, succeeded_ = 0, acknowledged_ = 0;
  std::uint64_t offered_ = 0;  // They began in the window, and did not end in it without success.
  std::vector<Duration> latencies_, open_waits_;
};

}  // namespace seedbed::metrics
