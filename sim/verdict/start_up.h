// Tells the failures of a service that is still starting from those of an unreliable one.
#pragma once

#include <algorithm>

#include "sim/workload/metrics/outcome.h"

namespace seedbed::verdict {

class StartUp {
 public:
  /// Takes the attempts in the order of their invocation.
  void add(const Operation& op) {
    if (metrics::is_served(op)) end_ = std::min(end_, op.returned_at);
  }
  /// Attempts overlap, so one that began before the first response may still fail after it.
  bool is_over_for(const Operation& op) const { return op.invoked_at >= end_; }

 private:
  Time end_ = Time::never();
};

}  // namespace seedbed::verdict
