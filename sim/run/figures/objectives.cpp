#include "sim/run/figures/objectives.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/figures/figures.h"
#include "sim/run/figures/impact.h"
#include "sim/run/figures/measured.h"
#include "sim/run/runtime.h"
#include "sim/workload/metrics/percentile.h"

namespace seedbed {

namespace {

/// Takes the worst incident. One that ends without recovery misses the objective only if it was
/// observed for at least that long.
MeasuredObjective measure_recovery(const Run& run, const Objective& objective) {
  const Impact impact = impact_of(run);
  const std::vector<Impact::Incident>& incidents = impact.incidents;
  if (incidents.empty()) return {objective, {}, "no fault was injected", false};
  std::int64_t worst = 0;
  std::string why_not;
  for (std::size_t i = 0; i < incidents.size(); ++i) {
    const Impact::Incident& incident = incidents[i];
    const bool is_last = i + 1 == incidents.size();
    const Time next = is_last ? Time{} + run.scenario().duration : incidents[i + 1].from;
    if (incident.recovered == true) {
      worst = std::max(worst, incident.recovery.count());
    } else if (incident.recovered == false && (next - incident.from).count() >= objective.target) {
      worst = Objective::kNotReached;
    } else if (incident.unanswered >
               std::max(impact.outage_threshold, Duration(objective.target))) {
      worst = std::max(worst, incident.unanswered.count());  // The recovery took at least as long.
    } else if (why_not.empty()) {
      why_not = fmt::format(
          "the fault at {} has too few operations before it or is too close to {}",
          to_text(incident.from - Time{}), is_last ? "the end of `duration`" : "the next fault");
    }
  }
  if (!why_not.empty() && objective.is_met_by(worst)) return {objective, {}, why_not};
  return {objective, worst, ""};
}

/// Operations that the end of the run has cut off might still have been served.
MeasuredObjective measure_success(const Run& run, const std::vector<Operation>& operations,
                                  const Objective& objective, std::int64_t served,
                                  std::int64_t issued) {
  const metrics::LoadPeriod load = detail::load_period_of(run);
  const auto open = std::ranges::count_if(operations, [&](const Operation& op) {
    return op.returned_at == Time::never() && op.invoked_at < load.end &&
           load.observed_until - op.invoked_at < load.timeout;
  });
  const std::int64_t rate = served * Probability::kOne / issued;
  if (objective.route.empty() && !objective.is_met_by(rate) &&
      objective.is_met_by((served + open) * Probability::kOne / issued))
    return {objective, {}, "the run ended before some operations did; increase `settle`"};
  return {objective, rate, ""};
}

MeasuredObjective measure_objective(const Run& run, const std::vector<Operation>& operations,
                                    const Objective& objective) {
  using Metric = Objective::Metric;
  if (objective.metric == Metric::kAmplification) {
    const auto ratio = detail::runtime_of(run.scenario()).amplification(run);
    return {objective, ratio, ratio ? "" : "no service met an outage of another",
            ratio.has_value()};
  }
  const metrics::Measurement measurement = detail::measure(run, operations);
  const auto issued = static_cast<std::int64_t>(measurement.started());
  const auto served = static_cast<std::int64_t>(measurement.served());
  if (issued == 0 && !objective.route.empty())
    return {objective, {}, "no request had that route; --verbose lists the routes"};
  if (issued == 0) return {objective, {}, "no operation was issued"};
  switch (objective.metric) {
    case Metric::kSuccessRate: return measure_success(run, operations, objective, served, issued);
    case Metric::kThroughput:
      return {objective, static_cast<std::int64_t>(measurement.throughput_millihertz()) * 1'000'000,
              ""};
    case Metric::kOutage:
      return {objective, longest_gap(run, operations, {}).value_or(Gap{}).length.count(), ""};
    case Metric::kRecovery: return measure_recovery(run, objective);
    case Metric::kAmplification:
    case Metric::kP50:
    case Metric::kP99: break;
  }
  const auto latency =
      measurement.latency(metrics::permille(objective.metric == Metric::kP50 ? 500 : 990));
  if (!latency) return {objective, {}, "no operation succeeded"};
  return {objective, latency->count(), ""};
}

}  // namespace

std::vector<MeasuredObjective> measure_slo(const Run& run) {
  std::vector<MeasuredObjective> measured;
  if (run.scenario().slo.empty()) return measured;
  const std::vector<Operation> operations = measured_operations(run);
  for (const Objective& objective : run.scenario().slo) {
    const std::vector<Operation> requests =
        detail::runtime_of(run.scenario()).requests_of(run, objective.route);
    measured.push_back(
        measure_objective(run, objective.route.empty() ? operations : requests, objective));
  }
  return measured;
}

}  // namespace seedbed
