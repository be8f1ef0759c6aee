#include "sim/programs/servers/checks/server_checks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <string>

#include "sim/base/text.h"
#include "sim/programs/containment.h"
#include "sim/programs/servers/checks/application_case.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/application.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/evidence.h"
#include "sim/run/evaluation/implied.h"

namespace seedbed {

namespace {

/// This check examines the operations of the workload, as the engine's checks do.
CheckOutcome serving_outcome(const Run& run, const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  const ServerJournal journal = server_journal(run.world());
  const verdict::Promise promise = promise_of(run);
  verdict::Evidence evidence = evidence_of(run, operations);
  evidence.ending = ending_of(run);
  if (!scenario.workload) {
    const std::string why = scenario.protocol->network_servers->idle(run.world());
    if (!why.empty())
      application_of(evidence).idle = why + gaps_remark(journal.observations.all_gaps());
    return outcome_of_rules(verdict::kServing, {promise, evidence});
  }
  const std::vector<NodeId>& called = scenario.workload->servers;
  std::vector<std::string> uncalled;
  for (const ServerStatus& server : server_statuses(run)) {
    application_of(evidence).programs.push_back(
        {journal.of(server.node).last_response,
         gaps_remark(journal.observations.gaps_of(server.node))});
    if (!called.empty() && std::ranges::count(called, server.node) == 0) continue;
    if (server.requests == 0 && !server.is_removed) uncalled.push_back(evidence.names(server.node));
  }
  CheckOutcome outcome = outcome_of_rules(verdict::kServing, {promise, evidence});
  auto* const result = std::get_if<CheckResult>(&outcome);
  if (result != nullptr && result->verdict == Verdict::kPass && !uncalled.empty()) {
    result->note = fmt::format("no client called {}", fmt::join(uncalled, ", "));
  }
  return outcome;
}

/// Servers that are misconfigured leave nothing to examine, which must not look like success.
void doubt_empty_histories(const Run& run, std::vector<CheckOutcome>& outcomes) {
  std::vector<CheckOutcome*> vacuous;
  for (CheckOutcome& outcome : outcomes) {
    const auto is_wanted = [&](const auto& o) {
      return o.kind == "history" && judges_clients_by(run.scenario(), o.name);
    };
    if (!std::visit(is_wanted, outcome)) continue;
    if (std::holds_alternative<CheckResult>(outcome)) return;
    vacuous.push_back(&outcome);
  }
  for (CheckOutcome* outcome : vacuous)
    *outcome = detail::as_untested(std::get<NotChecked>(*outcome));
}

/// A cluster that waits for an operator shows no loss of data, because nothing can be read.
void name_blind_audit(const Run& run, const std::vector<Operation>& operations,
                      std::vector<CheckOutcome>& outcomes) {
  const Scenario& s = run.scenario();
  if (s.nodes == 1 || s.application || !s.promise.repair.empty() || operations.empty()) return;
  Time last_success;
  for (const Operation& op : operations) {
    if (op.completion == Completion::kOk) last_success = std::max(last_success, op.invoked_at);
  }
  const ServerJournal journal = server_journal(run.world());
  const auto restarted = std::ranges::count_if(journal.servers, [&](const ServerRecord& server) {
    return server.starts > 1 && server.started_at > last_success;
  });
  if (last_success == Time{} || restarted * 2 <= s.nodes) return;
  for (CheckOutcome& outcome : outcomes) {
    auto* const check = std::get_if<CheckResult>(&outcome);
    if (check == nullptr || check->violations.empty()) continue;
    if (check->name != verdict::kRunning && check->name != verdict::kRecovery) continue;
    check->violations.front().message +=
        "\ndata may be lost too: nothing could be read after a majority of the servers had "
        "restarted; if the cluster then needs an operator, name that action in `promise.repair`";
    return;
  }
}

}  // namespace

std::vector<ServerStatus> server_statuses(const Run& run) {
  const NetworkServers* const servers = run.scenario().protocol->network_servers;
  if (servers == nullptr || servers->status == nullptr) return {};
  std::vector<ServerStatus> all = servers->status(run.world());
  // A run may end while a fault keeps a node down, which only its faults tell from a removal.
  const std::optional<WorkloadConfig>& workload = run.scenario().workload;
  const verdict::Disturbances record = detail::disturbances_of(run);
  for (ServerStatus& server : all) {
    server.must_serve =
        !workload || (!servers::runs_commands(workload) && workload->servers.empty());
    server.is_removed =
        !run.world().is_member(server.node) || record.has_harmed(server.node, Harm::kGone);
  }
  return all;
}

void add_server_outcomes(const Run& run, const servers::ApplicationCase& application,
                         const std::vector<Operation>& operations,
                         std::vector<CheckOutcome>& outcomes) {
  const Scenario& scenario = run.scenario();
  doubt_empty_histories(run, outcomes);
  // A dead server explains a lack of progress, so it is reported first.
  const auto progress = std::ranges::find_if(outcomes, [](const CheckOutcome& outcome) {
    return std::visit([](const auto& o) { return o.name == "progress"; }, outcome);
  });
  // It also explains an outage that the scenario expects, and is then no second bug.
  const auto is_expected_outage = [&](const CheckResult& other) {
    return (other.name == "progress" || other.name == "recovery") &&
           scenario.expects_violation_of(other.name);
  };
  const CheckOutcome running = application.outcome_of(verdict::kRunning);
  const auto* const result = std::get_if<CheckResult>(&running);
  const bool is_down = result != nullptr && result->verdict == Verdict::kFail;
  const CheckOutcome no_crash = application.outcome_of(verdict::kNoCrash);
  outcomes.insert(
      progress,
      {is_down ? unless_implied(scenario, no_crash, outcomes, is_expected_outage) : no_crash,
       unless_implied(scenario, running, outcomes, is_expected_outage)});
  const auto has_check = [](const auto& service) { return bool(service.health_check.test); };
  if (std::ranges::count(run.violations(), verdict::kHealthy, &Violation::check) > 0 ||
      (scenario.application && std::ranges::any_of(scenario.application->services, has_check))) {
    outcomes.push_back(application.outcome_of(verdict::kHealthy));
  }
  if (!servers::runs_commands(scenario.workload)) {
    outcomes.push_back(unless_implied(
        scenario, serving_outcome(run, operations), outcomes, [](const CheckResult& other) {
          return other.name == "progress" || other.name == "recovery" ||
                 other.name == kRunningCheck.name;
        }));
  }
  // A server whose failure the scenario expects also leaves its clients without service.
  for (CheckOutcome& outcome : outcomes) {
    if (std::visit([](const auto& o) { return o.name != "recovery"; }, outcome)) continue;
    outcome = unless_implied(scenario, outcome, outcomes, [&](const CheckResult& other) {
      return other.name == kServingCheck.name && scenario.expects_violation_of(other.name);
    });
  }
  name_blind_audit(run, operations, outcomes);
  outcomes.emplace_back(check_containment(run).value_or(
      CheckResult{std::string(verdict::kContainment), "run", Verdict::kPass, "", {}}));
}

}  // namespace seedbed
