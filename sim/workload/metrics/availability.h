// Gaps in service, outages and availability. tools/guides/metrics.md defines them.
//
//   c1   |---ok                   |--ok
//   c2     |-------timeout
//   c3              |---rejected
//            <---------- gap ---------->     c2 counts as waiting until the next success
#pragma once

#include <span>
#include <vector>

#include "sim/base/rng.h"
#include "sim/base/time.h"
#include "sim/world/history.h"

namespace seedbed::metrics {

/// A period in which at least one client is waiting and no operation succeeds.
struct Gap {
  Time from, until;
  /// The longest that any one operation waited within the gap. It is less than the length of the
  /// gap only if operations were rejected.
  Duration longest_wait;

  Duration length() const { return until - from; }
  bool is_outage(Duration threshold) const { return longest_wait > threshold; }
  bool operator==(const Gap&) const = default;
};

/// Returns the gaps between `from` and `until` in order. `operations` are ordered by invocation.
/// An operation that never returned, because its client crashed, fails after `timeout`. The wait of
/// one that began before `opens`, and was served, belongs to the start-up and does not count.
std::vector<Gap> gaps_between(std::span<const Operation> operations, Time from, Time until,
                              Duration timeout, Time opens = {});

/// Returns how long a client may wait in a gap before the gap is an outage.
Duration outage_threshold(std::span<const Operation> operations, Time first_fault,
                          Duration timeout);

/// Returns the outage threshold of the fastest possible service.
Duration lowest_outage_threshold(Duration timeout);

/// Returns the fraction of the time between `from` and `until` that lies outside of outages.
Probability availability(std::span<const Gap> gaps, Time from, Time until, Duration threshold);

}  // namespace seedbed::metrics
