#include <algorithm>

#include "sim/base/text.h"
#include "sim/protocol/observations.h"
#include "sim/run/evaluation/checks.h"
#include "sim/run/figures/figures.h"
#include "sim/run/figures/measured.h"
#include "sim/run/figures/notes.h"
#include "sim/run/measures.h"
#include "sim/run/protocol_meter.h"
#include "sim/run/replays.h"
#include "sim/run/result.h"
#include "sim/run/run.h"
#include "sim/run/runtime.h"

namespace seedbed {

namespace {

/// Those of the protocol, reached or not; then what else was reached. None where they are off.
std::vector<FaultPointCount> fault_points_of(const Run& run) {
  std::vector<FaultPointCount> points;
  if (!run.scenario().world.fault_points.chance) return points;
  for (const FaultPointInfo& info : run.scenario().protocol->fault_points) {
    points.push_back({.name = info.name});
  }
  for (const FaultPointCount& reached : run.world().fault_points()) {
    const auto known = std::find_if(points.begin(), points.end(),
                                    [&](const auto& p) { return p.name == reached.name; });
    if (known == points.end()) {
      points.push_back(reached);
    } else {
      *known = reached;
    }
  }
  return points;
}

void add_readings(calls::Readings readings, Result& result) {
  result.services = std::move(readings.services);
  for (std::string& note : readings.notes) result.notes.push_back(std::move(note));
  for (const auto& [name, count] : readings.metrics) {
    for (auto& [metric, value] : result.metrics) {
      if (metric == name) value = count;
    }
  }
}

/// A gap in the simulation may be the reason why real programs made no progress at all.
void name_gaps_if_nothing_succeeded(Result& result) {
  if (result.ok > 0 || result.gaps.empty()) return;
  const auto name_in = [remark = gaps_remark(result.gaps)](Violation& violation) {
    if (violation.check == "progress" || violation.check == "recovery") violation.message += remark;
  };
  for (CheckResult& check : result.checks) std::ranges::for_each(check.violations, name_in);
  if (result.first_violation) name_in(*result.first_violation);
}

}  // namespace

std::string node_name(NodeId n, std::uint32_t servers) { return NodeNames{servers}(n); }

Result judge(const Run& run) {
  const Scenario& scenario = run.scenario();
  const World& world = run.world();
  detail::check_replays(world);
  const Run& planned = run.as_planned();
  std::vector<Operation> operations = measured_operations(run);
  Result result;
  result.scenario = scenario.name;
  result.protocol = scenario.protocol->name;
  result.variant = scenario.variant;
  result.mutant = scenario.mutant;
  result.seed = scenario.world.seed;
  result.digest = world.digest();
  result.simulated = world.now();
  result.events = world.events();
  result.messages = planned.world().messages();
  add_figures(run, operations, result);
  result.notes = notes_on(run);
  result.faults = run.chaos().records();
  if (scenario.published) {
    const auto& measures = scenario.published->measures;
    for (std::size_t i = 0; i < measures.size(); ++i) {
      const MeasureInfo& info = *measures[i].measure;
      result.measured.push_back(
          {std::string(info.name), info.kind, detail::measured_value(planned, i)});
    }
  }
  for (const MetricInfo& metric : scenario.protocol->metrics) {
    std::uint64_t value = 0;
    for (const auto& [name, count] : planned.world().metrics()) {
      if (name == metric.name) value = count;
    }
    result.metrics.emplace_back(metric.name, value);
  }
  if (const auto* const meter = detail::ProtocolMeter::of(planned))
    add_readings(meter->read(planned.world()), result);
  result.fault_points = fault_points_of(run);
  detail::runtime_of(scenario).add_results(run, result);
  if (scenario.protocol->gaps != nullptr) result.gaps = scenario.protocol->gaps(world);
  if (&planned != &run) operations = workload_operations(run);
  add_checks(run, operations, result);
  name_gaps_if_nothing_succeeded(result);
  detail::runtime_of(scenario).mask_result(result);
  return result;
}

}  // namespace seedbed
