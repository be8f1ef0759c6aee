// Measures how hard a service calls another one that is failing.
#pragma once

#include <cstdint>
#include <optional>

#include "sim/run/run.h"

namespace seedbed::servers {

/// What one instance has sent to another, from a failure until the last one before a success.
struct CalleeOutage {
  /// The attempts for each incoming request. A worker has no such requests, so each second counts
  /// as one if that is more. The unit is that of an Objective.
  std::int64_t amplification() const;

  NodeId caller, callee;
  Time from, until;
  std::int64_t calls = 0, connection_attempts = 0;
  std::int64_t incoming = 0;  // The requests that the caller has handled in that time.
};

/// Returns the outage with the highest amplification, unless no call between servers has failed.
std::optional<CalleeOutage> worst_outage(const Run& run);
Violation describe_storm(const Run& run, const CalleeOutage& outage);

}  // namespace seedbed::servers
