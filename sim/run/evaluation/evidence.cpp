#include "sim/run/evaluation/evidence.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/extension.h"
#include "sim/run/measures.h"
#include "sim/run/runtime.h"
#include "sim/run/server_traffic.h"
#include "sim/workload/coordination.h"

namespace seedbed {

namespace {

void add_faults(const Run& run, verdict::Evidence& evidence) {
  verdict::Faults& faults = evidence.faults;
  faults.are_planned = run.scenario().has_faults();
  faults.end = end_of_faults(run);
  faults.loss_is_unstated = has_unstated_loss(run);
  if (!faults.loss_is_unstated) faults.beyond_recovery = why_no_recovery(run);
  const verdict::Disturbances& record = evidence.disturbances = detail::disturbances_of(run);
  evidence.conditions.is_lossy = record.is_lossy;
  if (record.has_background_loss()) faults.added_by_loss = faults.end - end_of_injected_faults(run);
  faults.first = record.first();
  for (const verdict::Disturbance& fault : record.faults) {
    for (const NodeId n : fault.nodes) {
      if (fault.kind->harm == Harm::kNone || n.value > evidence.servers.size()) continue;
      faults.lost_a_node |= record.has_lost(fault, n);
      evidence.servers[n.value - 1].is_harmed |= fault.has_struck;
    }
  }
  faults.persistent = record.persistent.faults;
  faults.open_actions = record.persistent.actions;
  for (const NodeId n : record.persistent.impaired) {
    faults.lost_a_node = evidence.servers[n.value - 1].is_harmed = true;
    evidence.servers[n.value - 1].is_up = false;
  }
}

bool has_unrecorded_stress(const Run& run) {
  const Scenario& s = run.as_planned().scenario();
  return (s.workload && s.workload->rates.size() > 1) || s.adversary ||
         std::ranges::any_of(run.world().fault_points(), &FaultPointCount::taken) ||
         detail::runtime_of(s).unrecorded_backlog(run.world()) > Time{};
}

verdict::Conditions conditions_of(const Run& run) {
  const Scenario& scenario = run.as_planned().scenario();
  return {.duration = scenario.duration,
          .audit_begins = scenario.clients_stop(),
          .has_unrecorded_stress = has_unrecorded_stress(run),
          .has_recovery_phase = scenario.calm > Duration{},
          .can_extend = can_extend(run),
          .restart_delay = scenario.world.disk.restart};
}

}  // namespace

verdict::Promise promise_of(const Run& run) {
  const Scenario& scenario = run.as_planned().scenario();
  const Protocol& protocol = *scenario.protocol;
  if (!scenario.workload) return {};
  const WorkloadConfig& workload = *scenario.workload;
  const bool is_custom = std::ranges::count(protocol.workloads, workload.kind) > 0;
  verdict::Promise promise{
      .workload = workload.kind,
      .unsupported = protocol.unsupported,
      .timeout = workload.timeout,
      .recovery_time = recovery_time(run).value_or(Duration{}),
      .declares_recovery_time = protocol.recovery != nullptr || scenario.promise.recovery_time,
      .is_recovery_time_own = scenario.promise.recovery_time.has_value(),
      .is_audited = is_audited(scenario),
      .sheds_load = protocol.promise.sheds_load,
      .serving = scenario.promise.serving.value_or(protocol.promise.serving),
      .has_roles = !protocol.roles.empty() || !protocol.node_classes.empty(),
      .clients_fail_over = is_custom,
      .may_starve_clients = is_custom || workload.kind == &detail::kLockWorkload,
      .has_maelstrom_clients = workload.maelstrom.is_used};
  if (scenario.steady) promise.longest_silence = scenario.steady->within;
  if (scenario.clients_retry()) {
    promise.retry_after = workload.retry_after();
    promise.clients_fail_over = workload.retry_after() * 2 <= workload.timeout;
  }
  detail::runtime_of(protocol).complete_promise(run, promise);
  return promise;
}

verdict::Evidence evidence_of(const Run& run, std::span<const Operation> operations) {
  const World& world = run.world();
  verdict::Evidence evidence{.now = world.now(),
                             .events = world.events(),
                             .names = world.names(),
                             .operations = operations,
                             .side_requests = world.history().side_requests(),
                             .malformed = world.history().malformed(),
                             .traffic = detail::TrafficCounter::of(run),
                             .conditions = conditions_of(run),
                             .extension = run.extension()};
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    // A server that has been taken out of the cluster owes nothing, even if it is still running.
    const bool is_excluded = world.membership().excludes(n);
    evidence.servers.push_back({.is_up = world.is_up(n) && !is_excluded,
                                .is_spare = !world.is_member(n),
                                .is_harmed = is_excluded,
                                .has_restarted = world.incarnation(n) > 1});
  }
  add_faults(run, evidence);
  detail::runtime_of(run.scenario()).complete_evidence(run, evidence);
  return evidence;
}

verdict::Ending ending_of(const Run& run) {
  verdict::Ending ending{.stopped_early = run.stopped_early(),
                         .is_measured = detail::has_all_measures(run),
                         .not_simulated = run.not_simulated()};
  const auto& schedule = run.scenario().schedule;
  if (!schedule || run.stopped_early()) return ending;
  ending.is_at_rest = is_at_rest(run.world());
  if (run.steps_taken() < schedule->size()) {
    ending.untaken_step =
        fmt::format("step {} could not be taken: {}", run.steps_taken() + 1,
                    text_of((*schedule)[run.steps_taken()], run.scenario().node_names()));
  }
  return ending;
}

CheckOutcome outcome_of(verdict::Decision decision, std::string_view name, std::string_view kind) {
  const verdict::Rule* const rule = decision.rule;
  if (rule != nullptr && rule->effect == verdict::Effect::kNotChecked) {
    return NotChecked{std::string(name), std::string(kind), std::move(decision.note)};
  }
  CheckResult result{std::string(name),
                     std::string(kind),
                     Verdict::kPass,
                     std::move(decision.note),
                     std::move(decision.violations),
                     std::move(decision.doubt)};
  if (rule != nullptr) {
    result.verdict = rule->effect == verdict::Effect::kFail ? Verdict::kFail : Verdict::kUnknown;
  }
  return result;
}

CheckOutcome outcome_of_rules(std::string_view check, const verdict::Case& c) {
  return outcome_of(verdict::decide(check, c), check, "run");
}

CheckOutcome detail::outcome_of_observer(std::string_view rules, verdict::Observed observed,
                                         std::string_view name, std::string_view kind) {
  const bool objects = !observed.violations.empty() || !observed.why_undecided.empty();
  verdict::Decision decision = verdict::decide(rules, {{}, {.observed = std::move(observed)}});
  SEEDBED_ASSERT(!objects || decision.rule != nullptr, "no rule of `{}` takes its finding", rules);
  return outcome_of(std::move(decision), name.empty() ? rules : name, kind);
}

CheckResult detail::as_untested(const NotChecked& check) {
  auto result = std::get<CheckResult>(
      outcome_of_observer(verdict::kUntested, {.why_undecided = "not checked: " + check.reason},
                          check.name, check.kind));
  result.is_untested = true;
  return result;
}

}  // namespace seedbed
