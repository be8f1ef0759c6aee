#include "sim/run/liveness.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/evidence.h"

namespace seedbed {

namespace {

std::string entries_without_effect(const Run& run) {
  const ChaosPlan& plan = run.scenario().chaos;
  std::string text;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    if (plan[i].is_generated) continue;
    if (!run.chaos().took_effect(i)) text += (text.empty() ? "" : "; ") + plan[i].text;
  }
  return text;
}

std::string never_lied(const Run& run, const Traitor& traitor) {
  return fmt::format(
      "the Byzantine node {} never lied, because it sent no field '{}' that it could change",
      run.world().names()(traitor.node), traitor.how.field);
}

std::string why_faults_were_idle(const Run& run) {
  if (const std::string idle = entries_without_effect(run); !idle.empty()) {
    return "these faults affected no node: " + idle;
  }
  for (const Traitor& traitor : run.world().traitors()) {
    if (traitor.how.way != Betrayal::Way::kLies || traitor.has_lied) continue;
    return never_lied(run, traitor);
  }
  return "";
}

}  // namespace

std::string describe_unused_field(const Run& run, std::size_t entry) {
  const ChaosEntry& written = run.scenario().chaos[entry];
  if (written.is_generated) return "";
  const auto& traitors = run.world().traitors();
  for (const Traitor& traitor : traitors) {
    const std::string& field = traitor.how.field;
    if (field.empty() || std::ranges::count(written.one_of, field, &Fault::field) == 0) continue;
    const auto has_used_it = [&](const Traitor& t) { return t.has_lied && t.how.field == field; };
    if (std::ranges::none_of(traitors, has_used_it)) return never_lied(run, traitor);
  }
  return "";
}

CheckOutcome check_progress(const Run& run, const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  verdict::Evidence evidence = evidence_of(run, operations);
  evidence.faults.idle = why_faults_were_idle(run);
  if (scenario.workload && scenario.steady) {
    const auto gap = longest_gap(run, operations, Time{} + scenario.steady->from);
    if (gap) evidence.longest_silence = {gap->from, gap->length};
  }
  return outcome_of_rules(verdict::kProgress, promise_of(scenario), evidence);
}

}  // namespace seedbed
