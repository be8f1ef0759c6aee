#include "sim/explore/exhaust/checks.h"

#include <algorithm>
#include <optional>
#include <variant>

#include "sim/base/list_text.h"
#include "sim/run/design_nodes.h"
#include "sim/run/evaluation/durability.h"
#include "sim/run/evaluation/workload_checks.h"
#include "sim/run/own_names.h"

namespace seedbed::exhaustive {

namespace {

constexpr const char* kNotSelected = "not listed under `check:`";
constexpr const char* kRestsOnTime = "it depends on time";

/// Whether the history still lacks a success of the functions that the check examines.
bool is_too_short(const History& history, const WorkloadCheck& check) {
  for (std::size_t i = 0; i < history.completions(); ++i) {
    const History::Completed op = history.completed(i);
    if (op.completion == Completion::kOk && list_contains(check.examines, op.function))
      return false;
  }
  return !check.examines.empty();
}

}  // namespace

static bool mentions_time(const temporal::Formula& formula) {
  return formula.kind == temporal::Formula::Kind::kTime ||
         std::ranges::any_of(formula.parts, mentions_time);
}

bool is_timeless(const temporal::Property& property) {
  using enum temporal::Operator;
  return (property.is == kAlways || property.is == kSometimes) && !mentions_time(property.what);
}

Checks::Checks(const Scenario& scenario) : scenario_(scenario) {
  add_invariants();
  entries_.push_back({"assert", "always", ""});
  if (scenario.workload) add_history_checks();
  if (checks_durability_of_schedules(scenario)) {
    entries_.push_back({.name = detail::built_in_name(scenario, "durability"),
                        .kind = "history",
                        .reason = "no read completes within the bounds",
                        .finds_lost_writes = true});
  }
  entries_.push_back({.name = "progress",
                      .kind = "run",
                      .reason = kRestsOnTime,
                      .is_undecided = scenario.steady.has_value()});
  entries_.push_back({detail::built_in_name(scenario, "recovery"), "run", kRestsOnTime});
  const auto add_requested = [&](const std::string& name, const char* kind) {
    entries_.push_back({name, kind, kRestsOnTime, nullptr, nullptr, true, true});
  };
  if (scenario.availability) add_requested("availability", "run");
  if (!scenario.slo.empty()) add_requested("slo", "run");
  for (const temporal::Property& property : scenario.properties) {
    if (!is_timeless(property)) {
      add_requested(property.name, "temporal");
    } else if (property.is == temporal::Operator::kAlways) {
      entries_.push_back({property.name, "temporal", ""});
    } else {
      entries_.push_back({.name = property.name,
                          .kind = "temporal",
                          .reason = "it holds in no schedule that was explored",
                          .is_undecided = true});
    }
  }
  for (const std::string& name : scenario.checks.value_or(std::vector<std::string>{})) {
    if (std::ranges::count(entries_, name, &Entry::name) > 0) continue;
    entries_.push_back({name, "run", "`exhaust` does not evaluate it"});
  }
}

void Checks::add_invariants() {
  for (const InvariantInfo& info : scenario_.protocol->invariants) {
    if (detail::is_for_another_form(scenario_, info)) continue;
    Entry& entry = entries_.emplace_back(Entry{std::string(info.name), "always", ""});
    if (!is_selected(scenario_, info.name)) {
      entry.reason = kNotSelected;
    } else if (info.kind == InvariantKind::kLiveness) {
      entry.reason = kRestsOnTime;
    } else if (info.kind == InvariantKind::kRule && !scenario_.rules &&
               !scenario_.names(info.name)) {
      entry.reason = "`rules: true` is not set";
    } else {
      entry.invariant = &info;
      entry.reason = "no quiescent state was reached within the bounds";
    }
  }
}

void Checks::add_history_checks() {
  const Workload& workload = *scenario_.workload->kind;
  for (const WorkloadCheck& check : workload.checks) {
    const bool is_wanted = judges_clients_by(scenario_, check.name);
    if (!is_wanted && check.only_if_listed) continue;
    Entry& entry = entries_.emplace_back(Entry{std::string(check.name), "history", ""});
    // The other checks compare with final reads, so they cannot judge the beginning of a history.
    const bool judges_prefixes = check.run != nullptr || workload.service == "txn" ||
                                 (workload.service == "kv" && check.level_of == nullptr);
    if (!is_wanted) {
      entry.reason = scenario_.checks ? kNotSelected
                                      : "the protocol does not guarantee it with these settings";
    } else if (!judges_prefixes) {
      entry.reason = kRestsOnTime;
    } else {
      entry.of_history = &check;
      entry.reason = "no operation completes within the bounds";
    }
  }
}

std::vector<std::string> Checks::evaluated() const {
  std::vector<std::string> names;
  for (const Entry& entry : entries_) {
    if (entry.invariant != nullptr || entry.judges_history()) names.push_back(entry.name);
  }
  return names;
}

void Checks::note_coverage(const Run& run, Entry& entry) {
  if (entry.is_final) return;
  const Coverage coverage = run.invariants().coverage(entry.name);
  if (!coverage.skipped.empty()) {
    entry.reason = coverage.skipped;
    entry.is_final = true;
  } else if (coverage.examined) {
    entry.reason.clear();
  } else if (!entry.reason.empty()) {
    entry.reason = coverage.vacuous_if;
  }
}

void Checks::note_coverage(const Run& run) {
  for (Entry& entry : entries_) {
    if (entry.invariant != nullptr && !entry.invariant->at_end) note_coverage(run, entry);
  }
}

void Checks::note_goal(std::string_view name) {
  for (Entry& entry : entries_) {
    if (entry.kind == "temporal" && entry.name == name) entry.reason.clear();
  }
}

bool Checks::fails_at_rest(Run& run) {
  run.drop_properties();  // A `sometimes` need not hold in every schedule.
  run.end_at(run.world().now());
  run.to_end();
  for (Entry& entry : entries_) {
    if (entry.invariant != nullptr) note_coverage(run, entry);
  }
  return !run.violations().empty();
}

bool Checks::history_fails(const Run& run) {
  if (run.world().history().completions() == 0) return false;
  std::optional<WorkloadChecks> checks;
  for (Entry& entry : entries_) {
    if (!entry.judges_history()) continue;
    if (!checks) checks.emplace(run);
    const CheckOutcome outcome = entry.finds_lost_writes
                                     ? check_durability(run, run.world().history().operations())
                                     : checks->evaluate(*entry.of_history);
    const auto* result = std::get_if<CheckResult>(&outcome);
    if (result != nullptr && result->verdict == Verdict::kFail) return true;
    if (entry.is_final) continue;
    if (result == nullptr) {
      if (!entry.reason.empty()) entry.reason = std::get<NotChecked>(outcome).reason;
    } else if (result->verdict == Verdict::kUnknown &&
               is_too_short(run.world().history(), *entry.of_history)) {
      if (!entry.reason.empty()) entry.reason = result->note;
    } else if (result->verdict == Verdict::kUnknown) {
      entry.reason = "it is undecided for a history: " + result->note;
      entry.is_final = entry.is_undecided = true;
    } else {
      entry.reason.clear();
    }
  }
  return false;
}

void Checks::report(ExhaustResult& result) const {
  for (const Entry& entry : entries_) {
    if (result.violation && result.violation->check == entry.name) continue;
    if (entry.reason.empty()) {
      result.checked.push_back(entry.name);
      continue;
    }
    result.not_checked.push_back({entry.name, entry.kind, entry.reason});
    if (entry.is_undecided || scenario_.names(entry.name)) {
      result.undecided.push_back(entry.name);
      result.verdict = worse(result.verdict, Verdict::kUnknown);
    }
  }
  // A search in which only assertions ran says nothing about the protocol's guarantees.
  const auto is_assert = [](const std::string& name) { return name == "assert"; };
  if (result.end == ExhaustEnd::kComplete && std::ranges::all_of(result.checked, is_assert)) {
    result.gaps.emplace_back("no invariant and no history check examined anything");
    result.verdict = Verdict::kUnknown;
  }
}

}  // namespace seedbed::exhaustive
