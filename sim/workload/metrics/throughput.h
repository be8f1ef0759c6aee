// Decides whether a service keeps up with its clients as well as it did before a fault. The number
// of requests in a window is random, so responses are compared with the load that was offered in
// the same window. tools/guides/comparisons.md has the definition.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "sim/base/hash.h"
#include "sim/base/time.h"
#include "sim/world/history.h"

namespace seedbed::metrics {

class Throughput {
 public:
  struct Load {
    /// The number of clients if each waits for its response, or 0 in an open loop.
    std::uint32_t waiting_clients = 0;
    bool rate_changes = false;
  };
  /// The service before a fault.
  struct Baseline {
    Duration window;
    Duration latency;                       // The median of the served operations.
    std::int64_t served_per_window = 0;     // The median, which is positive.
    std::int64_t served_permille = 0;       // The median fraction of a window's requests.
    std::int64_t served = 0, rejected = 0;  // The totals of the whole period.
  };

  /// `operations` must have returned, be ordered by invocation, and outlive this object.
  Throughput(std::span<const Operation> operations, Load load);

  /// Returns nothing if too few operations succeeded in this period.
  std::optional<Baseline> baseline(Time from, Time until) const;
  /// Returns whether the window that begins at `from` has 90% of the expected throughput.
  bool keeps_up(Time from, const Baseline& usual) const;

 private:
  std::int64_t expected(Time from, const Baseline& usual) const;
  /// Returns the nanoseconds that all operations together have been in flight before this time.
  Int128 waited_before(Time at) const;

  std::span<const Operation> operations_;
  Load load_;
  std::vector<Time> invoked_, served_, rejected_;  // Each is sorted.
  // These are used only if clients wait. Element i of a sum covers the first i times.
  std::vector<Time> returned_;
  std::vector<Int128> invoked_sums_, returned_sums_;
};

}  // namespace seedbed::metrics
