#include "sim/servers/checks/episode_audits.h"

#include <algorithm>

#include "sim/servers/checks/early_audit.h"
#include "sim/servers/checks/phases.h"
#include "sim/servers/checks/retry_storms.h"
#include "sim/servers/checks/server_checks.h"
#include "sim/servers/spec/commands.h"
#include "sim/verdict/rules.h"

namespace seedbed::detail {

namespace {

/// The end of the faults stays this far ahead of an episode. Its state is polled more often.
constexpr Duration kLeastLead = 100_ms, kUsualLead = 10_s;

bool is_about_whole_run(const CheckResult& check) {
  constexpr std::string_view kOfWholeRun[] = {verdict::kProgress, verdict::kAvailability,
                                              verdict::kSlo,      verdict::kActions,
                                              verdict::kUpgrades, verdict::kRequests};
  if (check.kind == "temporal" || check.is_untested || check.name == verdict::kLeaks)
    return check.verdict != Verdict::kFail;
  return check.kind == "run" && std::ranges::count(kOfWholeRun, check.name) > 0;
}

bool has_later_episode(const Scenario& s, const EpisodeState& state) {
  return std::ranges::any_of(s.chaos,
                             [&](const ChaosEntry& e) { return e.episode > state.number; });
}

/// The silence of an audit would count against these.
bool has_targets(const Scenario& s) {
  return s.steady || s.availability ||
         std::ranges::count(s.slo, Objective::Metric::kAmplification, &Objective::metric) <
             std::ssize(s.slo);
}

void follow_episode(Run& run, const ServerJournal& journal) {
  const Time now = run.world().now(), least_end = journal.episodes.least_end;
  // The clients may not yet know that the phase has begun.
  if (now == std::max(journal.phases.faults_began_at, journal.phases.resumed_at)) return;
  const Duration lead = Time{} + run.scenario().duration - now;
  if (journal.episodes.stage < EpisodeState::Stage::kAudit) {
    if (lead < kLeastLead) move_end_of_faults(run, now + kUsualLead);
  } else if (least_end > now + 1_ms && !has_later_episode(run.scenario(), journal.episodes)) {
    if (now + lead != least_end) move_end_of_faults(run, least_end);
  } else if (lead > 1_ms) {
    move_end_of_faults(run, now + 1_ms);
  }
}

bool is_audit_over(const Run& run, const ServerJournal& journal) {
  if (journal.phases.phase == Phase::kDone && !runs_commands(run.scenario().workload)) return true;
  return run.world().now() >= run.scenario().end() && !has_open_phase(run);
}

/// Clients that have reduced their load, or that still wait for a response, cannot begin again.
bool can_go_on(const Run& run, const ServerJournal& journal) {
  const Scenario& s = run.scenario();
  if (has_targets(s)) return false;
  for (const Objective& objective : s.slo) {
    if (!objective.is_met_by(worst_outage(run).value_or(CalleeOutage{}).amplification()))
      return false;
  }
  const History& history = run.world().history();
  return has_later_episode(s, journal.episodes) && journal.is_audit_repeatable &&
         can_repeat_workload(s) && !run.extension().unloaded_at &&
         history.completions() == history.invocations();
}

bool has_unread_rounds(const Scenario& s, const ServerJournal& journal) {
  return journal.reads_recent_rounds() && runs_commands(s.workload) &&
         std::ranges::any_of(s.workload->suite->templates.front(), &TestCommand::is_read_back);
}

}  // namespace

void advance_episode_audits(Run& run) {
  ServerJournal& journal = run.world().history().shared<ServerJournal>();
  EpisodeState& state = journal.episodes;
  if (!journal.audits_episodes || state.number == 0) return;
  if (journal.phases.phase == Phase::kFaults) return follow_episode(run, journal);
  if (!is_in_episode_audit(journal)) return;
  const auto passes = [&] { return verdict_of_audit(judge(run)) == Verdict::kPass; };
  if (passes_early_audit(run, journal) && can_go_on(run, journal)) {
    journal.phases.phase = Phase::kDone;
  } else if (!is_audit_over(run, journal)) {
    return;
  } else if (!can_go_on(run, journal) || !passes()) {
    if (has_unread_rounds(run.scenario(), journal) && passes()) return read_all_rounds(run);
    state.stage = EpisodeState::Stage::kOver;
    return run.end_at(run.world().now());
  }
  state.passed = state.number;
  state.early = {};
  state.stage = EpisodeState::Stage::kNotBegun;
  move_end_of_faults(run, run.world().now() + kUsualLead);
}

Verdict verdict_of_audit(const Result& result) {
  Verdict verdict = Verdict::kPass;
  for (const CheckResult& check : result.checks) {
    if (!is_about_whole_run(check)) verdict = worse(verdict, check.verdict);
  }
  return verdict;
}

bool can_repeat_workload(const Scenario& s) {
  if (!s.workload) return true;
  if (!s.workload->listed.empty() || s.workload->operations) return false;
  return !s.workload->suite || !s.workload->suite->has(TestCommand::Kind::kSingletonDriver);
}

bool can_pause_for_audits(const Scenario& s, const ServerJournal& journal) {
  const bool may_destroy = runs_commands(s.workload) && s.workload->suite->has_own_final_command();
  return !s.chaos.empty() && std::ranges::count(s.chaos, 0U, &ChaosEntry::episode) == 0 &&
         !has_targets(s) && can_repeat_workload(s) && journal.is_audit_repeatable &&
         (journal.is_audit_harmless || !may_destroy);
}

}  // namespace seedbed::detail
