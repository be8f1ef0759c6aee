#include "sim/run/evaluation/run_summary.h"

#include <algorithm>

#include "sim/check/history/check_report.h"
#include "sim/run/run.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

/// A script has no automatic final reads, so its last write gets the same time to propagate.
Time final_reads_from(const Scenario& scenario, std::span<const Operation> operations) {
  if (scenario.workload->listed.empty()) return scenario.final_reads_at();
  Time last_change;
  for (const Operation& op : operations) {
    if (op.function != "read") last_change = std::max(last_change, op.invoked_at);
  }
  return std::min(scenario.final_reads_at(), last_change + scenario.settle / 2);
}

/// The levels of `model` at which the scenario checks its history, or else the workload's defaults.
std::vector<std::string> levels_checked(const Scenario& scenario, const HistoryCheck& model,
                                        std::optional<Time> final_reads) {
  const WorkloadConfig& config = *scenario.workload;
  std::vector<std::string> selected;
  std::vector<std::string> defaults;
  for (const WorkloadCheck& check : config.kind->checks) {
    if (check.run != nullptr) continue;
    const std::string level = level_checked(scenario, check, model, final_reads);
    if (level.empty()) continue;
    if (judges_clients_by(scenario, check.name)) selected.push_back(level);
    if (!check.only_if_listed) defaults.push_back(level);
  }
  return selected.empty() ? defaults : selected;
}

}  // namespace

std::string_view detail::fixed_level(const Scenario& scenario, const WorkloadCheck& check) {
  const Workload* const kind = scenario.workload->kind;
  const bool may_lose = scenario.allows_lost_writes && !scenario.expects_violation_of(check.name);
  return may_lose && (kind == &kSetWorkload || kind == &kCounterWorkload) ? "converged"
                                                                          : check.level;
}

std::string level_checked(const Scenario& scenario, const WorkloadCheck& check,
                          const HistoryCheck& model, std::optional<Time> final_reads) {
  const WorkloadConfig& config = *scenario.workload;
  if (check.level_of != nullptr)
    return check.level_of(config, final_reads.value_or(scenario.final_reads_at()));
  const std::string_view level =
      config.kind->judged_as == nullptr ? check.name : detail::fixed_level(scenario, check);
  return std::string(level.empty() && !model.levels.empty() ? model.levels.front() : level);
}

std::optional<RunSummary> summary_of(const Scenario& scenario,
                                     std::span<const Operation> operations,
                                     std::optional<Time> final_reads) {
  if (!scenario.workload) return std::nullopt;
  const WorkloadConfig& config = *scenario.workload;
  const Workload& workload = *config.kind;
  const bool is_custom = std::ranges::any_of(workload.checks, &WorkloadCheck::run);
  std::string_view name = workload.checks.empty() ? workload.name : is_custom ? "" : "kv";
  if (workload.judged_as != nullptr) name = workload.judged_as(config);
  const HistoryCheck* model = find_history_check(name);
  // A program that was built without the check must not skip the audit of writes.
  SEEDBED_ASSERT(model != nullptr || workload.checks.empty() || is_custom,
                 "this program lacks the history check {}", name);
  if (model == nullptr) return std::nullopt;
  RunSummary summary{.model = std::string(name),
                     .levels = levels_checked(scenario, *model, final_reads),
                     .settled = final_reads_from(scenario, operations)};
  if (final_reads > scenario.final_reads_at())
    summary.settled = *final_reads;  // They were repeated.
  if (workload.initial != nullptr) summary.init = workload.initial(config);
  return summary;
}

}  // namespace seedbed
