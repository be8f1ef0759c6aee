// The client-side metrics of a finished run: counts, throughput, latency and gaps.
#pragma once

#include <optional>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/workload/metrics/measurement.h"
#include "sim/world/history.h"

namespace seedbed {

/// The end of the warm-up, if the servers have one.
Time clients_start(const Scenario& scenario);

/// Returns the longest gap (sim/workload/metrics/availability.h) between `from` and the end of the
/// workload, or nothing if no operation was pending in that period.
std::optional<Gap> longest_gap(const Run& run, const std::vector<Operation>& operations, Time from);

std::optional<LatencyFigures> latency_figures(const metrics::Measurement& measurement);

/// Fills in the metrics of `result` that are derived from the operations.
void add_figures(const Run& run, const std::vector<Operation>& operations, Result& result);

}  // namespace seedbed
