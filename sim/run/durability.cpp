#include "sim/run/durability.h"

#include <algorithm>
#include <set>

#include "sim/run/evidence.h"
#include "sim/run/implied.h"
#include "sim/run/own_names.h"
#include "sim/run/write_audit.h"
#include "sim/verdict/durability.h"
#include "sim/workload/service_graph.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

constexpr const char* kDurability = "durability";

CheckOutcome durability_not_checked(std::string why) {
  return NotChecked{kDurability, "run", std::move(why)};
}

bool asks_for_durability(const Scenario& scenario) {
  return detail::asks_for_built_in(scenario, kDurability);
}

/// A scenario that demonstrates another violation does not have to list its consequences.
bool expects_other_than_durability(const Scenario& scenario) {
  return !scenario.expect_violates.empty() && !asks_for_durability(scenario);
}

std::string why_writes_may_be_lost(const Run& run) {
  const Scenario& scenario = run.scenario();
  const Protocol& protocol = *scenario.protocol;
  std::set<NodeId> gone;
  for (const FaultRecord& fault : run.chaos().records()) {
    if (fault.info->harm == Harm::kGone) {
      gone.insert(fault.on.begin(), fault.on.end());
    } else if (!fault.on.empty() &&
               !detail::runtime_of(protocol).is_within_fault_model(protocol, *fault.info)) {
      return fmt::format("`{}` is outside the fault model", fault.name);
    }
  }
  if (gone.size() > scenario.promise.survives.value_or(scenario.servers())) {
    return "more servers were lost than the system promises to survive";
  }
  const auto& services = scenario.workload->calls.services;
  for (std::uint32_t i = 0; services && i < services->size(); ++i) {
    if ((*services)[i].optional) return fmt::format("'{}' is optional", (*services)[i].name);
  }
  const auto declared = protocol.promise.loses_writes;
  return declared == nullptr ? "" : declared(scenario.parameters, run.world());
}

bool has_passed_linearizable(const CheckOutcome& outcome) {
  const auto* check = std::get_if<CheckResult>(&outcome);
  return check != nullptr && check->name == "linearizable" && check->verdict == Verdict::kPass;
}

}  // namespace

bool needs_witnesses(const Scenario& scenario) {
  if (!scenario.workload || !scenario.workload->listed.empty() || scenario.published) return false;
  if (scenario.allows_lost_writes || scenario.protocol->count_writes != nullptr) return false;
  const WorkloadConfig& workload = *scenario.workload;
  // These two checks notice a loss at the next read, provided that the clients read at all.
  if (workload.kind == &kKvWorkload) {
    return !judges_clients_by(scenario, "linearizable") || !(workload.mix.read || workload.mix.cas);
  }
  if (workload.kind == &kTxnWorkload) {
    return !judges_clients_by(scenario, "strict-serializable") || !workload.txn.reads;
  }
  return workload.kind == &kTablesWorkload;
}

bool checks_durability_of_schedules(const Scenario& scenario) {
  return scenario.workload && can_audit_schedules(scenario) && !scenario.allows_lost_writes &&
         !expects_other_than_durability(scenario);
}

CheckOutcome check_durability(const Run& run, const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  const AuditedWrites audit = write_evidence(run);
  const std::string may_lose = why_writes_may_be_lost(run);
  const bool forbids = scenario.promise.keeps_writes || asks_for_durability(scenario);
  verdict::Promise promise{.writes = {may_lose, forbids}};
  detail::runtime_of(scenario).complete_promise(run, promise);
  const verdict::WriteEvidence& writes = audit;
  const verdict::Evidence evidence{
      .now = run.world().now(), .events = run.world().events(), .writes = writes};
  CheckOutcome outcome = outcome_of_rules(kDurability, {promise, evidence});
  auto* const check = std::get_if<CheckResult>(&outcome);
  if (check == nullptr || check->violations.empty() || audit.example.empty()) return outcome;
  const Operation& read = operations.at(audit.example.front());
  Violation& violation = check->violations.front();
  violation.at = read.returned_at;
  violation.nodes = {read.client};
  violation.message += "; " + audit.example_text;
  violation.subjects.operations = audit.example;
  return outcome;
}

void add_durability(const Run& run, const std::vector<Operation>& operations,
                    std::vector<CheckOutcome>& outcomes) {
  const Scenario& scenario = run.scenario();
  const bool stores = std::ranges::any_of(scenario.workload->kind->functions, is_write_function);
  if (!stores && !scenario.protocol->count_writes && !asks_for_durability(scenario)) return;
  CheckOutcome outcome = CheckResult{kDurability, "run", Verdict::kPass, "", {}};
  if (scenario.allows_lost_writes) {
    outcome = durability_not_checked("`lost_writes: allow` is set");
  } else if (run.stopped_early()) {
    outcome = durability_not_checked("the run stopped before its end");
  } else if (expects_other_than_durability(scenario)) {
    outcome = durability_not_checked("the scenario expects a different violation");
  } else if (std::ranges::none_of(outcomes, has_passed_linearizable) ||
             !linearizability_shows_survivor(run, operations)) {
    outcome = unless_implied(scenario, check_durability(run, operations), outcomes,
                             [](const CheckResult&) { return true; });
  }
  outcomes.push_back(std::move(outcome));
}

}  // namespace seedbed
