// The experiments without which a sweep has not tested a promise of its scenario.
#include <fmt/format.h>

#include "sim/programs/servers/audit/survival_audit.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/search/experiment_table.h"

namespace seedbed::servers {

static void add_loss(ExperimentTable& t, const std::string& target, const std::string& who) {
  const ExperimentStep loss("fail_permanently", who);
  t.rows.push_back(
      {Experiment::List::kOutages, target, "fail_permanently", {loss}, Experiment::Place::kLast});
  t.rows.back().is_required = true;
}

/// A follower has to be away for longer than its election timeout to disturb the others.
static void add_minority_faults(ExperimentTable& t) {
  for (const char* fault : {"isolate", "pause", "crash"}) {
    t.rows.push_back({Experiment::List::kOutages,
                      "a minority",
                      fault,
                      {ExperimentTable::step(fault, t.follower(), t.failover * 4)}});
    t.rows.back().is_required = true;
  }
}

void add_promise_experiments(ExperimentTable& t) {
  const Scenario& s = t.scenario;
  if (const std::uint32_t most = s.promise.survives.value_or(0); most > 0) {
    if (t.is_cluster() && !audits_survival(s))
      add_loss(t, "any server", most == 1 ? "random" : fmt::format("random({})", most));
    for (const NodeGroup& group : s.groups) {
      if (group.count == 1 || t.is_cluster()) continue;
      const std::uint32_t lost = std::min(most, group.count - 1);
      add_loss(t, group.name, fmt::format("random({} {})", lost, group.name));
    }
  }
  if (s.promise.interruption) add_minority_faults(t);
  // A series of failed calls shows both what the caller keeps, and how often it retries.
  if (bind_parameters<Parameters>(s.parameters).leaks != Exits::kForbid &&
      std::ranges::count(s.slo, Objective::Metric::kAmplification, &Objective::metric) == 0)
    return;
  const auto series = std::ranges::min_element(
      t.rows, {}, [](const Experiment& e) { return std::pair(!e.is_series(), e.list); });
  if (series != t.rows.end() && series->is_series()) series->is_required = true;
}

}  // namespace seedbed::servers
