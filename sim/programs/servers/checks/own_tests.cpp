#include "sim/programs/servers/checks/own_tests.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/programs/servers/checks/application_case.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/programs/servers/checks/waivers.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/spec/http_workload.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/fault_history.h"
#include "sim/run/evaluation/lost_servers.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/evaluation/run_case.h"
#include "sim/run/own_names.h"

namespace seedbed::servers {

namespace {

CheckOutcome assertion_outcome(const Run& run, const std::string& name,
                               const AssertionRecord& record) {
  verdict::Observed seen;
  if (record.has_failed || record.has_held || record.kind == AssertionRecord::Kind::kUnreachable) {
    seen.violations = detail::violations_of(run, name);
  } else {
    seen.why_vacuous =
        fmt::format("{} in this run{}", record.was_hit ? "it was never true" : "it was not reached",
                    record.must_hit ? "; a sweep requires one run that satisfies it" : "");
  }
  return detail::outcome_of_observer(verdict::kSdkAssertion, std::move(seen), name, "assertion");
}

/// Says which key would oblige the services to work after the run's faults, unless one does.
std::string why_service_is_not_owed(const Run& run, const std::string& check) {
  const Scenario& scenario = run.scenario();
  if (detail::violations_of(run, check).empty() || scenario.names(check) ||
      scenario.expects_violation_of(check))
    return "";
  if (has_unstated_loss(run)) {
    return fmt::format(
        "a server or its data is lost. If the service must survive that, set `promise: {{ "
        "survives: {} }}`",
        detail::lost_servers(run, detail::disturbances_of(run)).against_promise());
  }
  const std::string why = why_no_recovery(run);
  return why.empty()
             ? ""
             : why +
                   ". If the service must work nevertheless, extend `promise`: `survives` counts "
                   "the lost servers, and `serves_through` lists the persistent faults";
}

CheckOutcome command_outcome(const Run& run, const std::string& name, const CommandRecord& record) {
  verdict::Observed seen = {detail::violations_of(run, name), record.why_undecided,
                            record.why_unfinished()};
  if (record.finished == 0 && is_waived(run.scenario(), "completed " + name))
    seen.why_vacuous = "it did not finish, which `with.waive` accepts";
  else if (record.finished == 0 && record.has_hung && run.scenario().progress &&
           !run.stopped_early())
    seen.why_undecided = record.why_unfinished();  // In a swarm, another run may meet that duty.
  if (record.finished == 0 && run.stopped_early()) seen.why_vacuous = verdict::kStoppedEarly;
  const TestCommand* const command = run.scenario().workload->suite->find(name);
  const bool is_built_in = command != nullptr && command->is_built_in;
  const verdict::Evidence evidence = {.observed = std::move(seen),
                                      .possible_exemption = why_service_is_not_owed(run, name)};
  return outcome_of(verdict::decide(is_built_in ? name : verdict::kTestCommand, {{}, evidence}),
                    name, "command");
}

CheckOutcome recovery_of_commands(const Run& run, const ApplicationCase& application) {
  CheckOutcome outcome = NotChecked{"", "run", "`promise.recovery` is `none`"};
  if (run.scenario().workload->suite->must_recover) {
    outcome = application.outcome_of(verdict::kRecoveryOfCommands);
  }
  std::visit([](auto& o) { o.name = verdict::kRecovery; }, outcome);
  return outcome;
}

/// The engine's checks of a workload assume a history of requests, which test commands lack.
void adapt_to_commands(const Run& run, const ApplicationCase& application,
                       std::vector<CheckOutcome>& outcomes) {
  const auto is_check = [](const CheckOutcome& outcome, std::string_view name) {
    return std::visit([&](const auto& o) { return o.kind == "run" && o.name == name; }, outcome);
  };
  const auto is_open = [](const CheckOutcome& outcome) {
    const auto* const result = std::get_if<CheckResult>(&outcome);
    return result != nullptr && result->verdict != Verdict::kPass;
  };
  const Scenario& scenario = run.scenario();
  std::erase_if(outcomes, [&](const auto& o) { return is_check(o, verdict::kDurability); });
  if (scenario.promise.keeps_writes || scenario.names(verdict::kDurability)) {
    outcomes.emplace_back(detail::as_untested(
        {std::string(verdict::kDurability), "run",
         "test commands record no writes; look for lost ones in an `eventually_` command"}));
  }
  for (CheckOutcome& outcome : outcomes) {
    if (is_check(outcome, verdict::kRecovery) && !is_open(outcome)) {
      // Rounds have had the engine's audit, but the user's commands may call further services.
      CheckOutcome own = recovery_of_commands(run, application);
      const bool is_audited =
          sends_rounds(scenario) &&
          (std::holds_alternative<CheckResult>(outcome) || scenario.promise.recovery_time);
      if (!is_audited || (is_open(own) && scenario.workload->suite_folder))
        outcome = std::move(own);
    }
    if (is_check(outcome, verdict::kProgress) && scenario.progress && !is_open(outcome)) {
      outcome = CheckResult{std::string(verdict::kProgress), "run", Verdict::kPass, "", {}};
    }
  }
}

std::vector<CheckOutcome> own_test_outcomes(const Run& run, const ApplicationCase& application) {
  std::vector<CheckOutcome> outcomes;
  const ServerJournal journal = server_journal(run.world());
  for (const auto& [name, record] : journal.tests.assertions) {
    if (!journal.tests.commands.contains(name)) {
      outcomes.push_back(assertion_outcome(run, name, record));
    }
  }
  if (application.rule_of(verdict::kAssertions) != nullptr)
    outcomes.push_back(application.outcome_of(verdict::kAssertions));
  if (!application_of(application.evidence()).actions.empty())
    outcomes.push_back(application.outcome_of(verdict::kActions));
  if (!application_of(application.evidence()).upgrades.empty())
    outcomes.push_back(application.outcome_of(verdict::kUpgrades));
  if (!runs_commands(run.scenario().workload)) return outcomes;
  for (const auto& [name, record] : journal.tests.commands) {
    outcomes.push_back(command_outcome(run, name, record));
  }
  outcomes.push_back(application.outcome_of(verdict::kCommands));
  return outcomes;
}

}  // namespace

void add_own_test_outcomes(const Run& run, const ApplicationCase& application,
                           std::vector<CheckOutcome>& outcomes) {
  if (runs_commands(run.scenario().workload)) adapt_to_commands(run, application, outcomes);
  const std::vector<CheckOutcome> own = own_test_outcomes(run, application);
  const auto assertions = std::ranges::find_if(outcomes, [](const CheckOutcome& outcome) {
    return std::visit([](const auto& o) { return o.name == "assert"; }, outcome);
  });
  outcomes.insert(assertions + 1, own.begin(), own.end());
}

void yield_names_to_assertions(const Run& run, std::vector<CheckOutcome>& outcomes) {
  const ServerJournal journal = server_journal(run.world());
  const auto yield = [&](auto& check) {
    if (check.kind == "run" && journal.tests.assertions.contains(check.name))
      check.name.insert(0, detail::kBuiltInPrefix);
  };
  for (CheckOutcome& outcome : outcomes) std::visit(yield, outcome);
}

std::vector<std::pair<std::string, bool>> goals_of(const Run& run) {
  std::vector<std::pair<std::string, bool>> goals;
  const ServerJournal journal = server_journal(run.world());
  for (const auto& [name, record] : journal.tests.assertions) {
    if (record.must_hit) goals.emplace_back(name, record.has_held || record.has_failed);
  }
  return goals;
}

}  // namespace seedbed::servers
