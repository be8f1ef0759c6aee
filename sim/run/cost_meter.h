// Reads the counters of a run at both ends of its measured window
// (sim/workload/metrics/measurement.h).
#pragma once

#include <cstdint>
#include <optional>

#include "sim/base/time.h"
#include "sim/run/monitor.h"

namespace seedbed::detail {

struct WindowCosts {
  std::uint64_t messages = 0, bytes = 0, syncs = 0;
};

class CostMeter : public MonitorOf<CostMeter> {
 public:
  static const CostMeter& of(const Run& run);

  bool after_event(Run& run, const Step& step) override;
  void on_milestone(Run& run, Milestone milestone) override;
  /// `from` is the start of the run's measured window.
  WindowCosts since(Time from, const Run& run) const;

 private:
  void open_if_due(const Run& run);

  std::optional<WindowCosts> started_, opened_,
      closed_;                                // At the clients' start, `from` and `until`.
  std::size_t completions_ = 0, faults_ = 0;  // Those that did not open the window.
};

}  // namespace seedbed::detail
