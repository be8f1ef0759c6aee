// How long a broadcast value or a set's element takes to become visible everywhere, as defined by
// Jepsen's set-full checker. Only reads reveal it, so frequent reads make it more precise.
//
//   add      |---|                      known: the add, or a read with the value, has returned
//   reads      |-no-|  |-no-|  |-yes-|  stable: the last read without the value has begun
//                <-----> stable latency, rounded down to milliseconds
#pragma once

#include <vector>

#include "sim/base/rng.h"
#include "sim/world/history.h"

namespace seedbed::metrics {

struct StableLatency {
  Probability quantile;
  Duration latency;
};

/// Returns the stable latency of each value that the latest read contains, in ascending order.
/// `operations` are those of the workload `broadcast` or `set`.
std::vector<Duration> stable_latencies(const std::vector<Operation>& operations);

/// Returns the quantiles 0, 0.5, 0.95, 0.99 and 1 of sorted latencies, or nothing if there are
/// none.
std::vector<StableLatency> stable_quantiles(const std::vector<Duration>& sorted);

}  // namespace seedbed::metrics
