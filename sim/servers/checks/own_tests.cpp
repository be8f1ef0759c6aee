#include "sim/servers/checks/own_tests.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/liveness.h"
#include "sim/servers/checks/server_checks.h"
#include "sim/servers/faults/server_faults.h"
#include "sim/servers/node/server_journal.h"
#include "sim/servers/spec/commands.h"

namespace seedbed::detail {

namespace {

constexpr const char* kAssertionKind = "assertion";
constexpr const char* kCommandKind = "command";

/// The check passes unless the run has found a violation of it.
CheckResult own_test_result(const Run& run, const std::string& name, const char* kind) {
  CheckResult check{name, kind, Verdict::kPass, "", {}};
  for (const Violation& violation : run.violations()) {
    if (violation.check == name) check.violations.push_back(violation);
  }
  if (!check.violations.empty()) check.verdict = Verdict::kFail;
  return check;
}

CheckOutcome assertion_outcome(const Run& run, const std::string& name,
                               const AssertionRecord& record) {
  if (record.has_failed || record.has_held || record.kind == AssertionRecord::Kind::kUnreachable) {
    return own_test_result(run, name, kAssertionKind);
  }
  return NotChecked{
      name, kAssertionKind,
      fmt::format("{} in this run{}", record.was_hit ? "it was never true" : "it was not reached",
                  record.must_hit ? "; a sweep requires one run that satisfies it" : "")};
}

/// What cannot be read may be a failed assertion.
std::string why_assertions_are_in_doubt(const Run& run, const TestRecord& tests) {
  if (!tests.malformed.empty()) return tests.malformed;
  if (tests.incomplete.empty()) return "";
  const auto& [node, text] = *tests.incomplete.begin();
  return fmt::format("on {}, the object has no end: {}", run.world().names()(node), text);
}

CheckOutcome command_outcome(const Run& run, const std::string& name, const CommandRecord& record) {
  if (record.finished > 0) return own_test_result(run, name, kCommandKind);
  std::string why = record.started > 0 ? "it was killed before it finished" : record.why_not_run;
  if (run.stopped_early()) why = "the run stopped before its end";
  return NotChecked{name, kCommandKind, std::move(why)};
}

CheckOutcome outcome_of_commands(const Run& run, const ServerJournal& journal) {
  const std::string name(kCommandsCheck.name);
  const TestRecord& tests = journal.tests;
  if (run.stopped_early()) return NotChecked{name, "run", "the run stopped before its end"};
  const auto undecided = [&](std::string why) {
    return CheckResult{name, "run", Verdict::kUnknown, std::move(why), {}};
  };
  if (!tests.has_finished_a_driver) {
    return undecided(
        fmt::format("no driver finished; each has `workload.timeout` ({}), and must start within "
                    "`duration`",
                    to_text(run.scenario().workload->timeout)));
  }
  if (journal.phases.phase != Phase::kDone)
    return undecided("the run ended before its last command");
  if (!tests.missing_final_check.empty()) return undecided(tests.missing_final_check);
  CheckResult check{name, "run", Verdict::kPass, "", {}};
  const auto has_responded = [](const ServerRecord& r) { return r.last_response.has_value(); };
  if (std::ranges::none_of(journal.servers, has_responded)) {
    check.note = "no server sent any data to a command";
  }
  const std::vector<FaultRecord>& faults = run.chaos().records();
  const auto first = std::ranges::find_if(faults, [](const auto& f) { return !f.on.empty(); });
  if (first == faults.end() || first->at <= tests.last_command_end) return check;
  check.note = fmt::format("the last command ended at {}, before the first fault",
                           to_text(tests.last_command_end));
  const ChaosPlan& plan = run.scenario().chaos;
  const bool is_planned = first->entry < plan.size() && !plan[first->entry].is_generated;
  return is_planned ? undecided(check.note) : check;
}

bool is_planned_action(const Scenario& scenario, const std::string& name) {
  return std::ranges::any_of(scenario.chaos, [&](const ChaosEntry& entry) {
    return !entry.is_generated && std::ranges::any_of(entry.one_of, [&](const Fault& fault) {
      return fault.info == &kRunAction && fault.*kSubjectOfFault == name;
    });
  });
}

CheckOutcome outcome_of_actions(const Run& run, const TestRecord& tests) {
  const std::string check(kActionsCheck.name);
  CheckOutcome outcome = CheckResult{check, "run", Verdict::kPass, "", {}};
  for (const auto& [name, record] : tests.actions) {
    if (record.has_succeeded) continue;
    std::string why =
        fmt::format("the action {} never {}", name,
                    record.last_end.empty() ? "ended" : "succeeded; it last " + record.last_end);
    if (is_planned_action(run.scenario(), name) && run.scenario().progress &&
        !run.stopped_early()) {
      return CheckResult{check, "run", Verdict::kUnknown, std::move(why), {}};
    }
    outcome = NotChecked{check, "run", std::move(why)};
  }
  return outcome;
}

/// The check `commands` judges that workload, which leaves only the faults to `progress`.
void leave_the_workload_to_commands(const Run& run, std::vector<CheckOutcome>& outcomes) {
  std::erase_if(outcomes, [](const CheckOutcome& outcome) {
    return std::visit(
        [](const auto& o) {
          return o.kind == "run" && list_contains("durability, recovery", o.name);
        },
        outcome);
  });
  if (!run.scenario().progress || run.stopped_early() || !why_faults_were_idle(run).empty()) return;
  for (CheckOutcome& outcome : outcomes) {
    if (std::visit([](const auto& o) { return o.name != "progress"; }, outcome)) continue;
    outcome = CheckResult{"progress", "run", Verdict::kPass, "", {}};
  }
}

std::vector<CheckOutcome> own_test_outcomes(const Run& run) {
  std::vector<CheckOutcome> outcomes;
  const ServerJournal journal = server_journal(run.world());
  for (const auto& [name, record] : journal.tests.assertions) {
    if (!journal.tests.commands.contains(name)) {
      outcomes.push_back(assertion_outcome(run, name, record));
    }
  }
  if (const std::string why = why_assertions_are_in_doubt(run, journal.tests); !why.empty()) {
    outcomes.emplace_back(CheckResult{std::string(kAssertionsCheck.name),
                                      "run",
                                      Verdict::kUnknown,
                                      "cannot read the output of an SDK: " + why,
                                      {}});
  }
  if (!journal.tests.actions.empty()) outcomes.push_back(outcome_of_actions(run, journal.tests));
  if (!runs_commands(run.scenario().workload)) return outcomes;
  for (const auto& [name, record] : journal.tests.commands) {
    outcomes.push_back(command_outcome(run, name, record));
  }
  outcomes.push_back(outcome_of_commands(run, journal));
  return outcomes;
}

}  // namespace

void add_own_test_outcomes(const Run& run, std::vector<CheckOutcome>& outcomes) {
  if (runs_commands(run.scenario().workload)) leave_the_workload_to_commands(run, outcomes);
  const std::vector<CheckOutcome> own = own_test_outcomes(run);
  const auto assertions = std::ranges::find_if(outcomes, [](const CheckOutcome& outcome) {
    return std::visit([](const auto& o) { return o.name == "assert"; }, outcome);
  });
  outcomes.insert(assertions + 1, own.begin(), own.end());
}

std::vector<std::pair<std::string, bool>> goals_of(const Run& run) {
  std::vector<std::pair<std::string, bool>> goals;
  const ServerJournal journal = server_journal(run.world());
  for (const auto& [name, record] : journal.tests.assertions) {
    if (record.must_hit) goals.emplace_back(name, record.has_held || record.has_failed);
  }
  return goals;
}

}  // namespace seedbed::detail
