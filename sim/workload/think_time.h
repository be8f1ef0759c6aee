// How long a client of a closed loop waits between two operations.
#pragma once

#include <cstdint>

#include "sim/base/time.h"
#include "sim/workload/config.h"

namespace seedbed::detail {

class ThinkTime {
 public:
  /// Returns the wait after an operation that has ended at `now`. A burst begins at a multiple of
  /// its period, so the bursts of all clients coincide, and the mean rate stays about the same.
  Duration next(const WorkloadConfig& config, Time now) {
    if (config.burst == 1 || config.think == Duration{}) return config.think;
    if (++ended_ < config.burst) return {};
    ended_ = 0;
    const Duration period = config.think * std::int64_t{config.burst};
    return period - Duration((now - Time{}).count() % period.count());
  }

 private:
  std::uint32_t ended_ = 0;  // The operations of the present burst; always less than `burst`.
};

}  // namespace seedbed::detail
