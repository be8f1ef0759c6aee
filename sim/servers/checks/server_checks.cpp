#include "sim/servers/checks/server_checks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <string>

#include "sim/base/text.h"
#include "sim/run/evidence.h"
#include "sim/run/implied.h"
#include "sim/servers/checks/application_case.h"
#include "sim/servers/node/server_journal.h"
#include "sim/servers/programs/containment.h"
#include "sim/servers/spec/application.h"
#include "sim/servers/spec/commands.h"

namespace seedbed {

namespace {

/// Evaluates the checks of real servers on a run that is over.
class ServerChecks {
 public:
  explicit ServerChecks(const Run& run)
      : run_(run), journal_(server_journal(run.world())), statuses_(server_statuses(run)) {}

  CheckResult no_crash() const;
  CheckOutcome serving(const std::vector<Operation>& operations) const;
  static CheckResult passed(const ServerCheck& check) {
    return {std::string(check.name), "run", Verdict::kPass, "", {}};
  }

 private:
  static NotChecked skipped(const ServerCheck& check, std::string why) {
    return {std::string(check.name), "run", std::move(why)};
  }
  static void doubt(CheckResult& check, const std::string& why) {
    check.verdict = worse(check.verdict, Verdict::kUnknown);
    check.note += (check.note.empty() ? "" : "; ") + why;
  }
  void fail(CheckResult& check, Time at, std::vector<NodeId> nodes, std::string shape,
            std::string message) const {
    check.verdict = Verdict::kFail;
    check.violations.push_back({check.name, at, run_.world().events(), std::move(nodes),
                                std::move(message), std::move(shape)});
  }
  std::string name(NodeId node) const { return run_.world().names()(node); }
  std::string gaps(NodeId node) const { return gaps_remark(journal_.observations.gaps_of(node)); }
  bool has_bad_disk(NodeId node, Time at) const;

  const Run& run_;
  ServerJournal journal_;
  std::vector<ServerStatus> statuses_;
};

// --- no_crash

/// A sync that began during a fault may fail after its end.
bool ServerChecks::has_bad_disk(NodeId node, Time at) const {
  constexpr Duration kLastSync = 1_s;
  return detail::has_damaged_data(run_, node, at) ||
         std::ranges::any_of(run_.chaos().records(), [&](const FaultRecord& fault) {
           return (fault.info == &faults::kDiskError || fault.info == &faults::kDiskFull) &&
                  std::ranges::count(fault.on, node) > 0 && fault.at <= at &&
                  at <= fault.until.value_or(at) + kLastSync;
         });
}

CheckResult ServerChecks::no_crash() const {
  CheckResult check = passed(kNoCrashCheck);
  for (const ServerStatus& server : statuses_) {
    const ServerRecord& record = journal_.of(server.node);
    // Stopping is the safe response to a failed sync, and PostgreSQL, for one, does so by abort().
    const auto signal = std::ranges::find_if(record.fatal_signals, [&](const ServerExit& end) {
      return !end.is_abort || !has_bad_disk(server.node, end.at);
    });
    const bool has_signal = signal != record.fatal_signals.end();
    if (!has_signal && (!journal_.forbids_exits || record.exits.empty())) continue;
    const ServerExit& end = has_signal ? *signal : record.exits.front();
    fail(check, end.at, {server.node}, "a server " + end.how,
         fmt::format("the server on {} {}{}{}{}", name(server.node), end.how,
                     has_signal ? "" : ", which `exits: forbid` rules out", gaps(server.node),
                     quoted_log(end.log)));
  }
  std::ranges::stable_sort(check.violations, {}, &Violation::at);
  return check;
}

// --- serving

CheckOutcome ServerChecks::serving(const std::vector<Operation>& operations) const {
  if (run_.stopped_early() || run_.measured())
    return skipped(kServingCheck, std::string(detail::kStoppedEarly));
  CheckResult check = passed(kServingCheck);
  if (!run_.scenario().workload) {
    const std::string why = run_.scenario().protocol->network_servers->idle(run_.world());
    if (why.empty()) return skipped(kServingCheck, "there is no workload");
    doubt(check, why + gaps_remark(journal_.observations.all_gaps()));
    return check;
  }
  const verdict::Promise promise = promise_of(run_);
  verdict::Evidence evidence = evidence_of(run_, operations);
  std::vector<std::string> uncalled;
  for (const ServerStatus& server : statuses_) {
    evidence.programs.push_back({journal_.of(server.node).last_response, gaps(server.node)});
    const std::vector<NodeId>& called = run_.scenario().workload->servers;
    if (!called.empty() && std::ranges::count(called, server.node) == 0) continue;
    if (server.requests == 0 && !server.is_removed) uncalled.push_back(name(server.node));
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
  for (CheckOutcome* outcome : vacuous) {
    const auto [name, kind, reason] = std::get<NotChecked>(*outcome);
    *outcome = CheckResult{name, kind, Verdict::kUnknown, "not checked: " + reason, {}};
  }
}

}  // namespace

std::vector<ServerStatus> server_statuses(const Run& run) {
  const NetworkServers* const servers = run.scenario().protocol->network_servers;
  if (servers == nullptr || servers->status == nullptr) return {};
  std::vector<ServerStatus> all = servers->status(run.world());
  // A run may end while a fault keeps a node down, which only its faults tell from a removal.
  const std::optional<WorkloadConfig>& workload = run.scenario().workload;
  for (ServerStatus& server : all) {
    server.must_serve =
        !workload || (!detail::runs_commands(workload) && workload->servers.empty());
    server.is_removed =
        run.world().is_spare(server.node) || detail::has_suffered(run, server.node, Harm::kGone);
  }
  return all;
}

void add_server_outcomes(const Run& run, const std::vector<Operation>& operations,
                         std::vector<CheckOutcome>& outcomes) {
  const Scenario& scenario = run.scenario();
  const ServerChecks checks(run);
  const detail::ApplicationCase application(run);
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
  const CheckOutcome no_crash = checks.no_crash();
  outcomes.insert(
      progress,
      {is_down ? unless_implied(scenario, no_crash, outcomes, is_expected_outage) : no_crash,
       unless_implied(scenario, running, outcomes, is_expected_outage)});
  const auto has_check = [](const auto& service) { return bool(service.health_check.test); };
  if (std::ranges::count(run.violations(), verdict::kHealthy, &Violation::check) > 0 ||
      (scenario.application && std::ranges::any_of(scenario.application->services, has_check))) {
    outcomes.push_back(application.outcome_of(verdict::kHealthy));
  }
  if (!detail::runs_commands(scenario.workload)) {
    outcomes.push_back(unless_implied(
        scenario, checks.serving(operations), outcomes, [](const CheckResult& other) {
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
  outcomes.emplace_back(check_containment(run).value_or(ServerChecks::passed(kContainmentCheck)));
}

}  // namespace seedbed
