// Takes the measures of a run (sim/check/measure.h). Those that its scenario has published come
// first, and end the run when all have their values.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/protocol/protocol.h"
#include "sim/run/monitor.h"

namespace seedbed::detail {

struct Measures : MonitorOf<Measures> {
  bool after_event(Run& run, const Step& step) override;
  void on_milestone(Run& run, Milestone milestone) override;

  std::vector<Cloned<MeasureBase>> all;
};

/// Call this before the first event.
void add_measure(Run& run, const MeasureInfo& info, Time from = {}, Time until = Time::never());
/// Returns what the measure with this index has found, if anything.
std::optional<std::int64_t> measured_value(const Run& run, std::size_t index);
/// Whether the scenario has published figures, and all measures have found their values.
bool has_all_measures(const Run& run);

}  // namespace seedbed::detail
