// Checks that a periodic timer keeps its period. A lost timer is a bug that redundancy hides: the
// other nodes do the work of the node that has stopped.
//
//   timer = PeriodicTimer(now);                           // when the node starts the timer
//   if (servers.handled<Tick>()) timer.fired(now);
//   timer.check(n, "Tick", period, now, report);          // when the run has settled
#pragma once

#include <fmt/format.h>

#include <cstdint>
#include <string_view>

#include "sim/base/text.h"
#include "sim/check/invariant.h"

namespace seedbed {

/// All times are readings of the node's monotonic clock.
class PeriodicTimer {
 public:
  PeriodicTimer() = default;
  explicit PeriodicTimer(Time started) : started_(started), last_(started) {}

  void fired(Time now) {
    last_ = now;
    ++firings_;
  }
  std::int64_t firings() const { return firings_; }

  /// A period of zero means that the timer never fires.
  void check(NodeId n, std::string_view name, Duration period, Time now, Report& report) const {
    const std::int64_t most =
        period.count() == 0 ? 0 : (now - started_).count() / period.count() + 2;
    if (firings_ > most) {
      report.fail("a timer fires too often", {n},
                  fmt::format("{} of {} fired {} times in {}, but its period is {}", name,
                              to_text(n), firings_, to_text(now - started_), to_text(period)));
    } else if (period.count() > 0 && now - last_ > period + kBusy) {
      report.fail("a timer has stopped", {n},
                  fmt::format("{} of {} has not fired for {}, but its period is {}", name,
                              to_text(n), to_text(now - last_), to_text(period)));
    }
  }

 private:
  /// A timer that is due may wait this long for a busy CPU.
  static constexpr Duration kBusy = 100_ms;

  Time started_;
  Time last_;
  std::int64_t firings_ = 0;
};

}  // namespace seedbed
