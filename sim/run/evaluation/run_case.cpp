#include "sim/run/evaluation/run_case.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/base/list_text.h"
#include "sim/base/text.h"
#include "sim/run/evaluation/checks.h"
#include "sim/run/evaluation/durability.h"
#include "sim/run/evaluation/fault_history.h"
#include "sim/run/evaluation/idle_faults.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/evaluation/write_audit.h"
#include "sim/run/figures/figures.h"
#include "sim/run/figures/measured.h"
#include "sim/run/figures/objectives.h"
#include "sim/run/own_names.h"

namespace seedbed::detail {

namespace {

bool is_checked_by_default(const Scenario& scenario, const WorkloadCheck& check) {
  const auto promised = promised_checks(scenario);
  return promised ? list_contains(*promised, check.name) : !check.only_if_listed;
}

std::string why_progress_is_off(const Scenario& scenario) {
  if (scenario.progress) return "";
  return has_optional_faults(scenario)
             ? "a swarm's random faults may stop the service for any length of time"
             : "`progress: off` is set";
}

std::string why_recovery_is_off(const Run& run) {
  constexpr const char* kExpectsOther = "the scenario expects a different violation";
  const Scenario& scenario = run.as_planned().scenario();
  if (!scenario.workload) return "there is no workload";
  if (!scenario.promise.recovers) return "`promise: { recovery: none }` is set";
  if (checks_recovery(scenario) && !expects_other_than_recovery(scenario)) return "";
  if (!is_selected(scenario, verdict::kRecovery)) return kNotListedReason;
  if (scenario.calm > Duration{}) return "";
  if (scenario.protocol->recovery == nullptr)
    return scenario.always_checks_recovery ? kExpectsOther
                                           : "the protocol declares no recovery time";
  return has_unstated_loss(run) ? kExpectsOther : "";
}

verdict::Selection selection_of(const Run& run) {
  const Scenario& scenario = run.scenario();
  return {.why_no_progress = why_progress_is_off(scenario),
          .why_no_recovery = why_recovery_is_off(run),
          .allows_lost_writes = scenario.allows_lost_writes,
          .expects_other_than_loss = expects_other_than_durability(scenario),
          .availability = scenario.availability.value_or(Probability{}),
          .counts_only_successes = scenario.workload && scenario.workload->maelstrom.is_used};
}

/// Says why final reads are missing, if the protocol does not promise to serve any after the
/// faults.
std::string why_no_final_reads(const Run& run, const std::vector<Operation>& operations) {
  std::size_t reads = 0, successes = 0;
  for (const Operation& op : operations) {
    if (op.invoked_at < run.scenario().final_reads_at()) continue;
    ++reads;
    successes += op.completion == Completion::kOk;
  }
  if (run.scenario().calm == Duration{} || (reads > 0 && successes == reads)) return "";
  const std::string why = why_no_recovery(run);
  if (why.empty()) return "";
  return fmt::format("{} final read succeeded, because {}", successes == 0 ? "no" : "not every",
                     why);
}

/// Replicas may still differ if they are read before the protocol's recovery time has passed.
std::string why_too_early_to_converge(const Run& run, std::string_view converging = "") {
  const Scenario& scenario = run.scenario();
  const auto judged_as = scenario.workload->kind->judged_as;
  const std::string_view model = judged_as != nullptr ? judged_as(*scenario.workload) : "";
  const bool replicates_later = scenario.protocol->unfinished != nullptr;
  const bool of_data =
      model == "convergence" || (replicates_later && list_contains("counter, set-full", model));
  if (!of_data && converging.empty()) return "";
  if (!scenario.workload->listed.empty()) return "";
  const auto bound = runtime_of(scenario).time_to_converge(run);
  // Clients change the data until they stop, but only faults change the membership.
  const Time last_change =
      of_data || model == "broadcast" ? scenario.clients_stop() : end_of_faults(run);
  if (!bound || scenario.final_reads_at() - last_change >= *bound) return "";
  return fmt::format("the {} differ, but may need {} to converge; increase `settle`",
                     converging.empty() ? "replicas" : converging, to_text(*bound));
}

bool has_passed_linearizable(const CheckOutcome& outcome) {
  const auto* const check = std::get_if<CheckResult>(&outcome);
  return check != nullptr && check->name == "linearizable" && check->verdict == Verdict::kPass;
}

std::string first_failed_check(const std::vector<CheckOutcome>& outcomes) {
  for (const CheckOutcome& outcome : outcomes) {
    const auto* const check = std::get_if<CheckResult>(&outcome);
    if (check != nullptr && check->verdict == Verdict::kFail) return check->name;
  }
  return "";
}

}  // namespace

std::vector<Violation> violations_of(const Run& run, std::string_view check) {
  std::vector<Violation> found;
  std::ranges::copy_if(run.violations(), std::back_inserter(found),
                       [&](const Violation& v) { return v.check == check; });
  return found;
}

RunCase::RunCase(const Run& run, const std::vector<Operation>& operations)
    : run_(run), scenario_(run.scenario()), operations_(operations) {
  verdict::Ending ending = ending_of(run);
  verdict::Selection selection = selection_of(run);
  // A protocol's hooks are not asked about a world in which an invariant is broken.
  if (ending.is_complete() &&
      (selection.why_no_progress.empty() || selection.why_no_recovery.empty())) {
    promise_ = promise_of(run);
    evidence_ = evidence_of(run, operations);
  } else {
    const World& world = run.world();
    evidence_ = {.now = world.now(), .events = world.events(), .names = world.names()};
    evidence_.conditions.has_recovery_phase = run.as_planned().scenario().calm > Duration{};
  }
  promise_.selection = std::move(selection);
  is_audited_ =
      std::exchange(promise_.is_audited, false) && !expects_other_than_recovery(scenario_);
  evidence_.ending = std::move(ending);
  const bool is_extended = &run.as_planned() != &run;
  if (is_extended && (scenario_.progress || scenario_.availability))
    planned_operations_ = measured_operations(run);
  evidence_.operations = is_extended ? planned_operations_ : operations;
  if (!run.stopped_early()) add_progress();
  if (evidence_.ending.is_complete()) add_objectives();
  case_.emplace(promise_, evidence_);
}

void RunCase::add_progress() {
  verdict::Faults& faults = evidence_.faults;
  std::string& incomplete = scenario_.progress ? faults.idle : faults.unused_field;
  if (scenario_.progress) faults.idle = why_faults_were_idle(run_);
  if (incomplete.empty()) incomplete = first_incomplete_entry(run_);
  if (!scenario_.progress || !scenario_.workload || !scenario_.steady) return;
  const std::vector<Operation>& planned =
      &run_.as_planned() == &run_ ? operations_ : planned_operations_;
  if (const auto gap = longest_gap(run_, planned, Time{} + scenario_.steady->from))
    evidence_.longest_silence = {gap->from, gap->length};
}

void RunCase::add_objectives() {
  for (const auto& [objective, value, why_not, applies] : measure_slo(run_)) {
    evidence_.objectives.push_back({.name = objective.name(),
                                    .target = objective.target_text(),
                                    .is_minimum = objective.is_minimum(),
                                    .applies = applies,
                                    .value = value ? objective.text_of(*value) : "",
                                    .is_missed = value && !objective.is_met_by(*value),
                                    .why_unmeasured = why_not});
  }
}

CheckOutcome RunCase::outcome_of(std::string_view check) {
  const bool is_due = ending().is_complete() && promise_.selection.why_no_recovery.empty();
  if (check == verdict::kRecovery && is_due) return recovery();
  evidence_.observed.why_undecided = runtime_of(scenario_).doubt_about(run_, check);
  const auto all = evidence_.operations;
  // Maelstrom's own figure includes the final reads.
  if (check == verdict::kAvailability && !promise_.selection.counts_only_successes)
    evidence_.operations = load_of(run_, all);
  CheckOutcome outcome = outcome_of_rules(check, *case_);
  evidence_.operations = all;
  return outcome;
}

CheckOutcome RunCase::recovery() {
  const auto planned = std::exchange(evidence_.operations, operations_);
  evidence_.possible_exemption = possible_exemption(run_, verdict::kRecovery);
  verdict::Promise audited = promise_;
  audited.is_audited = is_audited_;
  evidence_.undisturbed_successes = run_.extension().undisturbed_successes;
  const verdict::Case c(audited, evidence_);
  CheckOutcome outcome = outcome_of_rules(verdict::kRecovery, c);
  evidence_.operations = planned;
  return outcome;
}

CheckOutcome RunCase::outcome_of(const InvariantInfo& invariant) {
  const Coverage coverage = run_.invariants().coverage(invariant.name);
  verdict::InvariantEvidence& seen = evidence_.invariant;
  seen = {.why_omitted = reason_to_omit(scenario_, invariant),
          .violations = violations_of(run_, invariant.name),
          .is_liveness = invariant.kind == InvariantKind::kLiveness,
          .is_at_end = invariant.at_end,
          .has_examined = coverage.examined,
          .is_coverage_assumed = coverage.assumed,
          .vacuous_if = coverage.vacuous_if,
          .why_skipped = coverage.skipped};
  if (!is_selected(scenario_, invariant.name) || has_property(scenario_, invariant.name))
    seen.why_off = seen.why_omitted.empty() ? kNotListedReason : seen.why_omitted;
  if (seen.is_liveness && ending().is_complete() && evidence_.conditions.has_recovery_phase) {
    if (!why_not_settled_) why_not_settled_ = why_not_settled(run_);
    seen.why_not_settled = *why_not_settled_;
    // A server that an error of its disk has stopped restarts after a delay.
    const bool may_restart = evidence_.now - end_of_faults(run_) <= scenario_.world.disk.restart;
    if (!seen.why_not_settled.empty() && !may_restart)
      seen.stopped_server = stopped_essential_server(run_);
  }
  // Only the hook `when_settled` depends on the promise to recover.
  const bool has_not_settled = !seen.violations.empty() && (seen.is_liveness || !seen.is_at_end) &&
                               seen.violations.front().liveness != Liveness::kNone;
  evidence_.possible_exemption = has_not_settled ? possible_exemption(run_, invariant.name) : "";
  const auto& later = run_.extension().held_later;
  if (const auto held = later.find(invariant.name); held != later.end())
    seen.held_later = held->second - evidence_.now;
  const auto unfinished = scenario_.protocol->unfinished;
  seen.has_work_left = !seen.why_skipped.empty() && seen.is_at_end && unfinished != nullptr &&
                       !unfinished(run_.world()).empty();
  return seedbed::outcome_of(verdict::decide(verdict::kInvariant, *case_), invariant.name,
                             "always");
}

CheckOutcome RunCase::outcome_of(const WorkloadCheck& check) {
  verdict::HistoryEvidence& seen = evidence_.history = {};
  if (!judges_clients_by(scenario_, check.name)) {
    seen.why_off = is_checked_by_default(scenario_, check)
                       ? kNotListedReason
                       : "the protocol does not guarantee it with these settings";
  } else if (!run_.stopped_early()) {
    if (!history_) history_.emplace(run_);
    CheckOutcome found = history_->evaluate(check);
    if (auto* const result = std::get_if<CheckResult>(&found)) {
      seen.verdict = result->verdict, seen.note = std::move(result->note);
      seen.violations = std::move(result->violations);
    } else {
      seen.why_vacuous = std::get<NotChecked>(std::move(found)).reason;
    }
  }
  evidence_.observed.why_undecided = runtime_of(scenario_).doubt_about(run_, verdict::kHistory);
  if (seen.verdict == Verdict::kFail && !scenario_.expects_violation_of(check.name))
    seen.why_too_early = why_too_early_to_converge(run_, check.converging);
  if (seen.verdict == Verdict::kUnknown)
    seen.why_no_final_reads = why_no_final_reads(run_, operations_);
  return seedbed::outcome_of(verdict::decide(verdict::kHistory, *case_), check.name, "history");
}

CheckOutcome RunCase::durability_after(const std::vector<CheckOutcome>& earlier) {
  const verdict::Selection& selection = promise_.selection;
  if (selection.allows_lost_writes || selection.expects_other_than_loss || run_.stopped_early())
    return outcome_of(verdict::kDurability);
  // In a linearizable history no read shows a loss, so one verified write is all that is needed.
  evidence_.writes.has_survivor = std::ranges::any_of(earlier, has_passed_linearizable) &&
                                  linearizability_shows_survivor(run_, operations_);
  if (!evidence_.writes.has_survivor) add_writes(run_, operations_, promise_, evidence_);
  if (evidence_.writes.counts.lost == 0) return outcome_of(verdict::kDurability);
  if (!asks_for_built_in(scenario_, verdict::kDurability))
    evidence_.loss.earlier_failure = first_failed_check(earlier);
  if (!expects_built_in(scenario_, verdict::kDurability))
    evidence_.loss.why_too_early = why_too_early_to_converge(run_);
  return outcome_of(verdict::kDurability);
}

}  // namespace seedbed::detail
