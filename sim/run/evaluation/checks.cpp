#include "sim/run/evaluation/checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "sim/base/text.h"
#include "sim/run/design_nodes.h"
#include "sim/run/evaluation/bad_news.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/durability.h"
#include "sim/run/evaluation/promises.h"
#include "sim/run/evaluation/run_case.h"
#include "sim/run/figures/measured.h"
#include "sim/run/own_names.h"
#include "sim/run/runtime.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

/// Returns the violations of this check that were found during the run, or a pass.
CheckResult as_found(const Run& run, std::string_view name) {
  return std::get<CheckResult>(detail::outcome_of_observer(
      verdict::kAssert, {detail::violations_of(run, name)}, name, "always"));
}

/// A run that stops at a violation says nothing about the events that would have followed.
void limit_passes_to_the_stop(const Run& run, std::vector<CheckResult>& checks) {
  const std::string until =
      fmt::format("only until the run stopped at {}", to_text(run.world().now()));
  for (CheckResult& check : checks) {
    if (check.verdict != Verdict::kPass) continue;
    check.note = check.note.empty() ? until : fmt::format("{}; {}", until, check.note);
  }
}

/// Lists the checks that this run has, in the order in which its result shows them.
std::vector<CheckOutcome> outcomes_of(const Run& run, const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  detail::RunCase c(run, operations);
  std::vector<CheckOutcome> outcomes;
  const auto add = [&](const auto& check) { outcomes.push_back(c.outcome_of(check)); };
  if (!c.ending().not_simulated.empty()) add(verdict::kSimulation);
  for (const InvariantInfo& invariant : scenario.protocol->invariants) {
    if (!detail::is_for_another_form(scenario, invariant)) add(invariant);
  }
  outcomes.emplace_back(as_found(run, "assert"));
  if (!c.ending().untaken_step.empty()) add(verdict::kSchedule);
  if (scenario.workload) {
    for (const WorkloadCheck& check : scenario.workload->kind->checks) {
      if (!check.only_if_listed || judges_clients_by(scenario, check.name)) add(check);
    }
    if (has_durability(scenario)) outcomes.push_back(c.durability_after(outcomes));
  }
  add(verdict::kProgress);
  if (scenario.workload || scenario.protocol->recovery != nullptr) add(verdict::kRecovery);
  if (scenario.availability) add(verdict::kAvailability);
  std::vector<temporal::Outcome> properties = run.temporal_outcomes();
  if (properties.empty()) properties = run.as_planned().temporal_outcomes();
  for (const temporal::Outcome& outcome : properties) {
    const std::string& name = outcome.property->name;
    verdict::Observed seen = {.violations = detail::violations_of(run, name), .note = outcome.note};
    if (outcome.verdict == Verdict::kUnknown) seen.why_undecided = outcome.note;
    outcomes.push_back(detail::outcome_of_observer(verdict::kTemporal, seen, name, "temporal"));
    SEEDBED_ASSERT(std::get<CheckResult>(outcomes.back()).verdict == outcome.verdict,
                   "the monitor of {} gives no reason for its verdict", name);
  }
  if (!scenario.slo.empty()) add(verdict::kSlo);
  detail::runtime_of(scenario).add_checks(run, operations, outcomes);
  return outcomes;
}

/// A check of the history finds its violation at the end; the cause is a client's reply.
void date_by_reply(Violation& violation, const std::vector<Operation>& operations) {
  for (const Operation& op : operations) {
    if (op.returned_at == violation.at && std::ranges::count(violation.nodes, op.client) > 0) {
      violation.event = op.returned_in;
    }
  }
}

/// Whether the check first failed in the same event as an expected one. One bug often breaks
/// several invariants at once, and a later release may add another.
bool accompanies_an_expected_violation(const Run& run, const CheckResult& check) {
  const std::vector<Violation>& found = run.violations();
  const auto own = std::ranges::find(found, check.name, &Violation::check);
  return own != found.end() && std::ranges::any_of(found, [&](const Violation& other) {
           return other.event == own->event && run.scenario().expects_violation_of(other.check);
         });
}

bool is_expected(const Run& run, const CheckResult& check) {
  return run.scenario().expects_violation_of(check.name) ||
         accompanies_an_expected_violation(run, check);
}

/// Unexpected violations come first, so that an expected one cannot hide them.
std::optional<Violation> first_violation_of(const Run& run,
                                            const std::vector<CheckResult>& checks) {
  const Scenario& scenario = run.scenario();
  const auto rank = [&](const CheckResult& check) {
    const bool at_end = check.kind == "history" || check.kind == "run";
    return std::tuple(is_expected(run, check), check.name != scenario.first_expected(),
                      at_end ? run.world().events() : check.violations.front().event);
  };
  const CheckResult* first = nullptr;
  for (const CheckResult& check : checks) {
    if (check.violations.empty()) continue;
    if (first == nullptr || rank(check) < rank(*first)) first = &check;
  }
  if (first == nullptr) return std::nullopt;
  return first->violations.front();
}

bool is_as_expected(const Run& run, const Result& result) {
  const Scenario& scenario = run.scenario();
  if (scenario.expects_pass()) return result.verdict == Verdict::kPass;
  std::vector<std::string> failed;
  for (const CheckResult& check : result.checks) {
    if (check.verdict != Verdict::kFail) continue;
    if (!is_expected(run, check)) return false;
    if (scenario.expects_violation_of(check.name)) failed.push_back(check.name);
  }
  return std::ranges::is_permutation(failed, scenario.expected_violations);
}

}  // namespace

void add_checks(const Run& run, const std::vector<Operation>& operations, Result& result) {
  // A run of a search is one of many, so its sweep answers for the promises.
  std::vector<verdict::DeclaredPromise> promises;
  if (run.scenario().progress && !detail::has_drawn_faults(run.scenario()))
    promises = detail::declared_promises(run);
  std::vector<CheckOutcome> outcomes = outcomes_of(run, operations);
  detail::add_bad_news(run, outcomes, result);
  for (CheckOutcome& outcome : outcomes) {
    detail::yield_name(run.scenario(), outcome);
    NotChecked* const skipped = std::get_if<NotChecked>(&outcome);
    if (skipped == nullptr) {
      result.checks.push_back(std::get<CheckResult>(std::move(outcome)));
      continue;
    }
    const auto promise = std::ranges::find_if(promises, [&](const auto& p) {
      return p.check == skipped->name && p.is_due && !p.needs_search;
    });
    if (promise != promises.end()) skipped->reason += "; " + detail::advice_on(*promise);
    if (promise != promises.end() || run.scenario().names(skipped->name)) {
      result.checks.push_back(detail::as_untested(*skipped));
    } else {
      result.not_checked.push_back(std::move(*skipped));
    }
  }
  for (const verdict::DeclaredPromise& promise : promises) {
    if (promise.is_due) continue;
    const NotChecked untested = {promise.key, "run",
                                 "no fault has tested it; " + detail::advice_on(promise)};
    if (!promise.needs_search) result.checks.push_back(detail::as_untested(untested));
    else result.notes.push_back(fmt::format("only a swarm has to test `{}`", promise.key));
  }
  // These have no entry of their own: crashes, timeouts, and invariants that the table omits.
  for (const Violation& v : run.violations()) {
    if (std::ranges::count(result.checks, v.check, &CheckResult::name) > 0) continue;
    result.checks.push_back(as_found(run, v.check));
  }
  if (run.stopped_early()) limit_passes_to_the_stop(run, result.checks);
  for (CheckResult& check : result.checks) {
    result.verdict = worse(result.verdict, check.verdict);
    if (check.kind != "history" && check.kind != "run") continue;
    for (Violation& violation : check.violations) date_by_reply(violation, operations);
  }
  result.first_violation = first_violation_of(run, result.checks);
  result.as_expected = is_as_expected(run, result);
}

std::vector<CheckResult> detail::checks_so_far(const Run& run) {
  Result result;
  add_checks(run, workload_operations(run), result);
  return std::move(result.checks);
}

}  // namespace seedbed
