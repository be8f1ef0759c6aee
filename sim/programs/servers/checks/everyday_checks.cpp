#include "sim/programs/servers/checks/everyday_checks.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/programs/servers/checks/leaks.h"
#include "sim/programs/servers/checks/retry_storms.h"
#include "sim/programs/servers/checks/server_errors.h"
#include "sim/programs/servers/node/parameters.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/evidence.h"

namespace seedbed::servers {

namespace {

constexpr std::int64_t kAmplificationOfStorm = 50;

bool asks_for(const Scenario& scenario, std::string_view check) {
  const auto with = bind_parameters<Parameters>(scenario.parameters);
  const auto choice = check == verdict::kLeaks ? with.leaks : with.server_errors;
  return choice == Exits::kForbid || scenario.names(check) || scenario.expects_violation_of(check);
}

const Objective* amplification_limit(const Scenario& scenario) {
  const auto found =
      std::ranges::find(scenario.slo, Objective::Metric::kAmplification, &Objective::metric);
  return found == scenario.slo.end() ? nullptr : &*found;
}

/// The engine's message has only the ratio.
void name_storm(const Run& run, std::vector<CheckOutcome>& outcomes) {
  const Objective* const limit = amplification_limit(run.scenario());
  const std::optional<CalleeOutage> outage = limit != nullptr ? worst_outage(run) : std::nullopt;
  if (!outage || limit->is_met_by(outage->amplification())) return;
  for (CheckOutcome& outcome : outcomes) {
    auto* const check = std::get_if<CheckResult>(&outcome);
    if (check == nullptr || check->name != kSloCheck || check->violations.empty()) continue;
    Violation storm = describe_storm(run, *outage);
    storm.message += "\n" + check->violations.back().message;
    check->violations.back() = std::move(storm);
  }
}

}  // namespace

void add_everyday_outcomes(const Run& run, std::vector<CheckOutcome>& outcomes) {
  const ServerJournal journal = server_journal(run.world());
  if (asks_for(run.scenario(), verdict::kServerErrors)) {
    outcomes.push_back(outcome_of(decide_server_errors(run), verdict::kServerErrors, "run"));
  }
  if (asks_for(run.scenario(), verdict::kLeaks)) {
    std::vector<Violation> found;
    for (const Leak& leak : journal.leaks.leaks) {
      if (!leak.grows_at_rest) found.push_back(describe_leak(run, leak));
    }
    const char* why =
        journal.leaks.has_examined ? "" : "no fault with `confirm` was repeated to its end";
    if (!journal.leaks.suspicions.empty()) why = "a suspected leak could not be confirmed";
    outcomes.push_back(detail::outcome_of_observer(verdict::kLeaks, {std::move(found), "", why}));
  }
  name_storm(run, outcomes);
}

void add_everyday_notes(const Run& run, std::vector<verdict::Note>& notes) {
  using enum Exits;
  const Scenario& s = run.scenario();
  const auto with = bind_parameters<Parameters>(s.parameters);
  for (const ServerJournal journal = server_journal(run.world());
       const Leak& leak : journal.leaks.leaks) {
    if (!leak.grows_at_rest && asks_for(s, verdict::kLeaks)) continue;
    notes.push_back({leak.grows_at_rest ? &verdict::kGrowthNote : &verdict::kLeakNote,
                     describe_leak(run, leak), with.leaks == kAllow});
  }
  const bool has_adapters = !runs_commands(s.workload);
  if (!asks_for(s, verdict::kServerErrors)) {
    // An adapter knows which errors are conflicts, and its workload provokes those on purpose.
    for (const Violation& error : decide_server_errors(run, !has_adapters).violations)
      notes.push_back({&verdict::kServerErrorNote, error, with.server_errors == kAllow});
  }
  if (has_adapters) return;
  const auto outage = amplification_limit(s) == nullptr ? worst_outage(run) : std::nullopt;
  if (!outage || outage->amplification() <= kAmplificationOfStorm * Probability::kOne) return;
  notes.push_back({&verdict::kRetryStormNote, describe_storm(run, *outage)});
  notes.back().finding.message +=
      fmt::format("; `slo: {{ amplification: {} }}` makes this a failure", kAmplificationOfStorm);
}

void add_everyday_remarks(const Run& run, Result& result) {
  const ServerJournal journal = server_journal(run.world());
  for (const Leak& leak : journal.leaks.suspicions) {
    const Violation suspicion = describe_suspicion(leak);
    result.notes.push_back(suspicion.message);
    result.warnings.emplace_back(suspicion.shape, suspicion.message);
  }
  if (journal.calendar.skipped > Duration{}) {
    result.notes.push_back(fmt::format(
        "the clocks skipped ahead to {}; if a certificate, a login or the data of the tests is "
        "meant to expire before that, set `with.latest_date`",
        date_text(journal.calendar.skipped_to)));
  }
}

}  // namespace seedbed::servers
