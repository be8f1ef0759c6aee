#include "sim/run/checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "sim/base/text.h"
#include "sim/run/availability_check.h"
#include "sim/run/durability.h"
#include "sim/run/liveness.h"
#include "sim/run/measured.h"
#include "sim/run/own_names.h"
#include "sim/run/recovery.h"
#include "sim/run/runtime.h"
#include "sim/run/slo_check.h"
#include "sim/run/workload_checks.h"
#include "sim/workload/workload.h"

namespace seedbed {

namespace {

constexpr std::string_view kMeasured = "the run ended as soon as its measures were taken";
constexpr std::string_view kNotListed = "not listed under `check:`";

std::string_view why_stopped(const Run& run) {
  return run.not_simulated().empty() ? "the run stopped at a violation"
                                     : "the run stopped at something that is not simulated";
}

CheckResult undecided(std::string_view name, std::string_view kind, std::string_view why) {
  return {std::string(name), std::string(kind), Verdict::kUnknown, std::string(why), {}};
}

NotChecked unchecked(std::string_view name, std::string_view kind, std::string_view why) {
  return {std::string(name), std::string(kind), std::string(why)};
}

/// Returns the violations of this check that were found during the run, or a pass.
CheckResult as_found(const Run& run, std::string_view name) {
  CheckResult check{std::string(name), "always", Verdict::kPass, "", {}};
  for (const Violation& v : run.violations()) {
    if (v.check == name) check.violations.push_back(v);
  }
  if (!check.violations.empty()) check.verdict = Verdict::kFail;
  return check;
}

CheckOutcome invariant_outcome(const Run& run, const InvariantInfo& info) {
  const auto because = [&](std::string_view why) { return unchecked(info.name, "always", why); };
  if (!is_selected(run.scenario(), info.name)) return because(kNotListed);
  if (detail::has_property(run.scenario(), info.name))
    return because(reason_to_omit(run.scenario(), info));
  CheckResult check = as_found(run, info.name);
  if (check.verdict == Verdict::kFail) return check;
  if (const auto why = reason_to_omit(run.scenario(), info); !why.empty()) return because(why);
  if (info.kind == InvariantKind::kLiveness && run.as_planned().scenario().calm == Duration{}) {
    return because("the scenario has no recovery phase (`calm`)");
  }
  if (info.kind == InvariantKind::kLiveness) {
    if (run.stopped_early() || run.measured())
      return because(run.measured() ? kMeasured : why_stopped(run));
    if (const auto why = why_not_settled(run); !why.empty()) return because(why);
  }
  const Coverage coverage = run.coverage(info.name);
  if (!coverage.skipped.empty()) {
    // If work is left over, a longer run might have ended in a violation.
    const auto unfinished = run.scenario().protocol->unfinished;
    const bool is_open = info.at_end && coverage.examined && unfinished != nullptr &&
                         !unfinished(run.world()).empty();
    if (is_open) return undecided(info.name, "always", coverage.skipped);
    return because(coverage.skipped);
  }
  if (info.at_end && run.stopped_early()) return undecided(info.name, "always", why_stopped(run));
  if (info.at_end && run.measured()) return because(kMeasured);
  if (info.at_end && run.scenario().schedule && !is_at_rest(run.world())) {
    return because("the schedule ends while a timer or a sync is pending");
  }
  if (!coverage.examined)
    return because(run.stopped_early() ? why_stopped(run) : coverage.vacuous_if);
  if (coverage.assumed) check.note = "(coverage unknown)";
  return check;
}

CheckOutcome progress_outcome(const Run& run, const std::vector<Operation>& operations) {
  if (!run.scenario().progress) {
    // Field names are unknown until a message is sent, so only this finds a misspelled one.
    for (std::size_t i = 0; i < run.scenario().chaos.size() && !run.stopped_early(); ++i) {
      const std::string why = describe_unused_field(run, i);
      if (!why.empty()) return undecided("progress", "run", why);
    }
    const bool is_swarm = run.scenario().adversary ||
                          std::ranges::any_of(run.scenario().chaos, &ChaosEntry::is_generated);
    return unchecked("progress", "run",
                     is_swarm
                         ? "a swarm's random faults may stop the service for any length of time"
                         : "`progress: off` is set");
  }
  if (run.measured()) return unchecked("progress", "run", kMeasured);
  if (run.stopped_early()) return undecided("progress", "run", why_stopped(run));
  if (&run.as_planned() == &run) return check_progress(run, operations);
  return check_progress(run, measured_operations(run));
}

CheckOutcome recovery_outcome(const Run& run, const std::vector<Operation>& operations) {
  const auto because = [](std::string_view why) { return unchecked("recovery", "run", why); };
  const Scenario& scenario = run.as_planned().scenario();
  if (!scenario.workload) return because("there is no workload");
  if (!scenario.promise.recovers) return because("`promise: { recovery: none }` is set");
  if (!checks_recovery(scenario)) {
    if (!is_selected(scenario, "recovery")) return because(kNotListed);
    return because(scenario.always_checks_recovery ? "the scenario expects a different violation"
                                                   : "the protocol declares no recovery time");
  }
  if (run.measured()) return because(kMeasured);
  if (run.stopped_early()) return because(why_stopped(run));
  return check_recovery(run, operations);
}

CheckOutcome slo_outcome(const Run& run) {
  if (run.measured()) return unchecked(kSloCheck, "run", kMeasured);
  if (run.stopped_early()) return undecided(kSloCheck, "run", why_stopped(run));
  return check_slo(run);
}

/// Says why no final read succeeded, if the protocol does not promise to serve any after the
/// faults.
std::string why_no_final_reads(const Run& run, const std::vector<Operation>& operations) {
  const auto is_final = [&](const Operation& op) {
    return op.completion == Completion::kOk && op.invoked_at >= run.scenario().final_reads_at();
  };
  if (run.scenario().calm == Duration{} || std::ranges::any_of(operations, is_final)) return "";
  const std::string why = why_no_recovery(run);
  return why.empty() ? "" : "no final read succeeded, because " + why;
}

/// Replicas may still differ if they are read before the protocol's recovery time has passed.
std::string why_too_early_to_converge(const Run& run, std::string_view check) {
  const Scenario& scenario = run.scenario();
  const auto judged_as = scenario.workload->kind->judged_as;
  const std::string_view model = judged_as != nullptr ? judged_as(*scenario.workload) : "";
  const bool replicates_later = scenario.protocol->unfinished != nullptr;
  const bool of_data =
      model == "convergence" || (replicates_later && list_contains("counter, set-full", model));
  if (!of_data && !list_contains("view_agreement, delivery, agreement, lookup", check)) return "";
  if (scenario.protocol->real_programs || !scenario.workload->listed.empty()) return "";
  const auto bound = scenario.protocol->recovery ? recovery_time(run) : std::nullopt;
  // Clients change the data until they stop, but only faults change the membership.
  const Time last_change =
      of_data || model == "broadcast" ? scenario.clients_stop() : end_of_faults(run);
  if (!bound || scenario.final_reads_at() - last_change >= *bound) return "";
  return fmt::format("the {} differ, but may need {} to converge; increase `settle`",
                     check == "view_agreement" ? "views" : "replicas", to_text(*bound));
}

/// A write that has not had the time to reach the replica that was read is not known to be lost.
void add_durability_once_converged(const Run& run, const std::vector<Operation>& operations,
                                   std::vector<CheckOutcome>& outcomes) {
  add_durability(run, operations, outcomes);
  auto* const check = std::get_if<CheckResult>(&outcomes.back());
  if (check == nullptr || check->name != "durability" || check->verdict != Verdict::kFail) return;
  const std::string why = why_too_early_to_converge(run, check->name);
  if (why.empty() || detail::expects_built_in(run.scenario(), check->name)) return;
  *check = undecided(check->name, check->kind, why);
}

/// The checks that are neither listed nor a default are not part of the run.
void add_workload_outcomes(const Run& run, const std::vector<Operation>& operations,
                           std::vector<CheckOutcome>& outcomes) {
  const Scenario& scenario = run.scenario();
  WorkloadChecks checks(run);
  for (const WorkloadCheck& check : scenario.workload->kind->checks) {
    if (!judges_clients_by(scenario, check.name)) {
      if (check.only_if_listed) continue;
      const std::string_view why =
          scenario.checks ? kNotListed : "the protocol does not guarantee it with these settings";
      outcomes.emplace_back(unchecked(check.name, "history", why));
    } else if (run.stopped_early()) {
      outcomes.emplace_back(undecided(check.name, "history", why_stopped(run)));
    } else {
      outcomes.push_back(checks.evaluate(check));
      const CheckResult* const result = std::get_if<CheckResult>(&outcomes.back());
      if (result == nullptr || result->verdict == Verdict::kPass) continue;
      if (result->verdict == Verdict::kFail) {
        const std::string why = why_too_early_to_converge(run, check.name);
        if (!why.empty() && !scenario.expects_violation_of(check.name))
          outcomes.back() = undecided(check.name, "history", why);
      } else if (const std::string why = why_no_final_reads(run, operations); !why.empty()) {
        outcomes.back() = unchecked(check.name, "history", why);
      }
    }
  }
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

std::vector<CheckOutcome> outcomes_of(const Run& run, const std::vector<Operation>& operations) {
  const Scenario& scenario = run.scenario();
  std::vector<CheckOutcome> outcomes;
  if (!run.not_simulated().empty()) {
    outcomes.emplace_back(undecided("simulation", "run", run.not_simulated()));
  }
  for (const InvariantInfo& info : scenario.protocol->invariants) {
    outcomes.push_back(invariant_outcome(run, info));
  }
  outcomes.emplace_back(as_found(run, "assert"));
  if (scenario.schedule && !run.stopped_early() && run.steps_taken() < scenario.schedule->size()) {
    const ScheduleStep& step = (*scenario.schedule)[run.steps_taken()];
    outcomes.emplace_back(
        undecided("schedule", "run",
                  fmt::format("step {} could not be taken: {}", run.steps_taken() + 1,
                              text_of(step, scenario.node_names()))));
  }
  if (scenario.workload) {
    add_workload_outcomes(run, operations, outcomes);
    add_durability_once_converged(run, operations, outcomes);
  }
  outcomes.push_back(progress_outcome(run, operations));
  if (scenario.workload || scenario.protocol->recovery != nullptr) {
    outcomes.push_back(recovery_outcome(run, operations));
  }
  if (scenario.availability && run.stopped_early()) {
    outcomes.emplace_back(undecided("availability", "run", why_stopped(run)));
  } else if (scenario.availability) {
    outcomes.push_back(check_availability(run, measured_operations(run)));
  }
  std::vector<temporal::Outcome> properties = run.temporal_outcomes();
  if (properties.empty()) properties = run.as_planned().temporal_outcomes();
  for (const temporal::Outcome& outcome : properties) {
    CheckResult check = as_found(run, outcome.property->name);
    check.kind = "temporal";
    check.verdict = outcome.verdict;
    check.note = outcome.note;
    outcomes.emplace_back(std::move(check));
  }
  if (!scenario.slo.empty()) outcomes.push_back(slo_outcome(run));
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
    return std::tuple(is_expected(run, check), check.name != scenario.expect_violates,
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
  if (scenario.expect_violates.empty()) return result.verdict == Verdict::kPass;
  std::vector<std::string> failed;
  for (const CheckResult& check : result.checks) {
    if (check.verdict != Verdict::kFail) continue;
    if (!is_expected(run, check)) return false;
    if (scenario.expects_violation_of(check.name)) failed.push_back(check.name);
  }
  return std::ranges::is_permutation(failed, scenario.expected_violations());
}

}  // namespace

void add_checks(const Run& run, const std::vector<Operation>& operations, Result& result) {
  for (CheckOutcome& outcome : outcomes_of(run, operations)) {
    detail::yield_name(run.scenario(), outcome);
    NotChecked* const skipped = std::get_if<NotChecked>(&outcome);
    if (skipped == nullptr) {
      result.checks.push_back(std::get<CheckResult>(std::move(outcome)));
    } else if (run.scenario().names(skipped->name)) {
      result.checks.push_back(
          undecided(skipped->name, skipped->kind, "not checked: " + skipped->reason));
    } else {
      result.not_checked.push_back(std::move(*skipped));
    }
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

}  // namespace seedbed
