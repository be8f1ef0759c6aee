#include "sim/run/measures.h"

#include <algorithm>

#include "sim/run/figures/run_measures.h"
#include "sim/run/run.h"

namespace seedbed::detail {

bool Measures::after_event(Run& run, const Step& step) {
  if (run.over()) return true;
  bool are_complete = true;
  for (Cloned<MeasureBase>& measure : all) {
    if (measure->value()) continue;
    measure->look(run.world(), step.node);
    are_complete &= measure->value().has_value();
  }
  if (are_complete && run.scenario().published) run.finish();
  return true;
}

void Measures::on_milestone(Run& run, Milestone milestone) {
  if (milestone != Milestone::kEnd) return;
  for (Cloned<MeasureBase>& measure : all) {
    if (auto* const own = dynamic_cast<RunMeasure*>(measure.get())) own->evaluate(run);
    if (!measure->value()) measure->end(run.world());
  }
}

void add_measure(Run& run, const MeasureInfo& info, Time from, Time until) {
  const Scenario& scenario = run.scenario();
  if (scenario.workload && until == Time::never()) until = scenario.own_operations_end();
  run.monitors().find_or_add<Measures>().all.emplace_back(info.make())->between(from, until);
}

std::optional<std::int64_t> measured_value(const Run& run, std::size_t index) {
  const auto* const measures = run.monitors().find<Measures>();
  SEEDBED_ASSERT(measures != nullptr, "the run takes no measures");
  return measures->all.at(index)->value();
}

bool has_all_measures(const Run& run) {
  if (!run.scenario().published) return false;
  const auto* const measures = run.monitors().find<Measures>();
  const auto has_value = [](const Cloned<MeasureBase>& m) { return m->value().has_value(); };
  return measures == nullptr || std::ranges::all_of(measures->all, has_value);
}

}  // namespace seedbed::detail
