#include "sim/run/figures/figures.h"

#include <algorithm>

#include "sim/run/figures/measured.h"
#include "sim/run/runtime.h"
#include "sim/workload/metrics/availability.h"
#include "sim/workload/metrics/outcome.h"
#include "sim/workload/metrics/percentile.h"
#include "sim/workload/workload.h"

namespace seedbed {

Time clients_start(const Scenario& scenario) {
  return Time{} + detail::runtime_of(scenario).warmup(scenario);
}

std::optional<LatencyFigures> latency_figures(const metrics::Measurement& measurement) {
  std::vector<Duration> latencies = measurement.latencies();
  if (latencies.empty()) return std::nullopt;
  const auto at = [&](std::uint32_t n) {
    return metrics::percentile(latencies, metrics::permille(n));
  };
  return LatencyFigures{at(500), at(900), at(990), at(999), at(1000), metrics::mean(latencies)};
}

std::optional<Gap> longest_gap(const Run& run, const std::vector<Operation>& operations,
                               Time from) {
  const Time end = std::min(run.world().now(), Time{} + run.scenario().duration);
  from = std::max(from, clients_start(run.scenario()));
  const auto pending = [&](const Operation& op) {
    return op.invoked_at < end && op.returned_at > from;
  };
  if (!run.scenario().workload || std::ranges::none_of(operations, pending)) return std::nullopt;
  Gap longest{from, {}};
  for (const metrics::Gap& gap :
       metrics::gaps_between(operations, from, end, run.scenario().workload->timeout)) {
    if (gap.length() > longest.length) longest = {gap.from, gap.length()};
  }
  return longest;
}

void add_figures(const Run& run, const std::vector<Operation>& operations, Result& result) {
  const Scenario& scenario = run.as_planned().scenario();
  const std::span<const Operation> load = detail::load_of(run, operations);
  for (const Operation& op : load) {
    result.fail += op.completion == Completion::kFail;
    result.timed_out += op.timed_out;
    result.rejected += op.completion == Completion::kFail && !op.timed_out;
  }
  result.outcomes = metrics::count_outcomes(load);
  result.ok = result.outcomes.succeeded;
  result.info = load.size() - result.ok - result.fail;
  const metrics::Measurement measurement = detail::measure(run, load);
  result.throughput_millihertz = measurement.throughput_millihertz();
  result.latency = latency_figures(measurement);
  result.longest_gap = longest_gap(run, operations, {});
  result.curve = answered_over_time(operations, scenario.duration + scenario.calm);
  if (scenario.workload && scenario.workload->kind->service == "broadcast")
    result.spread = metrics::spread_of(ended_as_planned(run).world(), operations);
}

}  // namespace seedbed
