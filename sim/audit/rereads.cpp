#include "sim/audit/rereads.h"

#include <algorithm>
#include <map>

#include "sim/audit/overload.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/evaluation/workload_checks.h"
#include "sim/run/final_read_pace.h"

namespace seedbed::detail {

static bool final_reads_disagree(const Run& run) {
  const Time from = final_reads_begin(run);
  std::map<kv::Key, kv::Value> seen;
  return std::ranges::any_of(run.world().history().operations(), [&](const Operation& op) {
    return op.invoked_at >= from && op.completion == Completion::kOk &&
           seen.try_emplace(op.command.key, op.result).first->second != op.result;
  });
}

/// A violation is final: further reads could hide it, for example by repairing a replica.
bool needs_another_round(const Run& run) {
  const Scenario& scenario = run.scenario();
  if (!scenario.workload || scenario.workload->kind != &kKvWorkload ||
      !scenario.workload->listed.empty() || scenario.schedule || !run.violations().empty() ||
      scenario.protocol->client != nullptr) {
    return false;
  }
  const auto& eventual = *std::ranges::find(kKvWorkload.checks, "eventual", &WorkloadCheck::name);
  if (run.extension().rereads.size() % 2 == 1) return true;
  if (!judges_clients_by(scenario, eventual.name) || run.extension().settle > longest_drain(run) ||
      !final_reads_disagree(run)) {
    return false;
  }
  const CheckOutcome outcome = WorkloadChecks(run).evaluate(eventual);
  const auto* const result = std::get_if<CheckResult>(&outcome);
  return result != nullptr && result->verdict == Verdict::kUnknown;
}

/// A key that remained unread could hide a lost write.
bool is_reading_many_keys(const Run& run) {
  const auto& workload = run.scenario().workload;
  if (!workload || workload->kind != &kKvWorkload || !workload->listed.empty()) return false;
  const History& history = run.world().history();
  if (history.completions() == history.invocations() || run.scenario().settle == Duration{} ||
      history.used_keys().size() <= concurrent_final_reads(run.scenario()))
    return false;
  const Time from = run.scenario().final_reads_at(),
             recently = run.world().now() - workload->timeout;
  return from > recently || std::ranges::any_of(history.operations(), [&](const Operation& op) {
           return op.invoked_at >= from && op.completion == Completion::kOk &&
                  op.returned_at > recently;
         });
}

Duration time_for_final_reads(const Scenario& scenario) {
  return std::max(scenario.workload->timeout, scenario.settle / 4);
}

}  // namespace seedbed::detail
