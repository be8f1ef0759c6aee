#include "sim/programs/servers/audit/episode_audits.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/programs/servers/audit/early_audit.h"
#include "sim/programs/servers/audit/phases.h"
#include "sim/programs/servers/audit/survival_audit.h"
#include "sim/programs/servers/checks/audited.h"
#include "sim/programs/servers/checks/retry_storms.h"
#include "sim/programs/servers/checks/server_checks.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/programs/verdict/program_rules.h"
#include "sim/run/evaluation/checks.h"
#include "sim/verdict/extension.h"
#include "sim/verdict/notes.h"

namespace seedbed::servers {

namespace {

/// The end of the faults stays this far ahead of an episode. Its state is polled more often.
constexpr Duration kLeastLead = 100_ms, kUsualLead = 10_s;

bool is_about_whole_run(const CheckResult& check) {
  constexpr std::string_view kOfWholeRun[] = {verdict::kProgress, verdict::kAvailability,
                                              verdict::kSlo,      verdict::kActions,
                                              verdict::kUpgrades, verdict::kRequests};
  // The next episode may hide refusals, but the evidence of the other notes only grows.
  const bool is_lasting_note = std::ranges::any_of(verdict::kNoteTypes, [&](const auto* type) {
    return type->name == check.name && type != &verdict::kRefusalNote;
  });
  if (check.kind == "temporal" || check.is_untested || is_lasting_note)
    return check.verdict != Verdict::kFail;
  return check.kind == "run" && std::ranges::count(kOfWholeRun, check.name) > 0;
}

bool has_later_episode(const Scenario& s, const EpisodeState& state) {
  return std::ranges::any_of(s.chaos,
                             [&](const ChaosEntry& e) { return e.episode > state.number; });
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

bool can_go_on(const Run& run, const ServerJournal& journal) {
  const Scenario& s = run.scenario();
  if (has_targets(s)) return false;
  for (const Objective& objective : s.slo) {
    if (!objective.is_met_by(worst_outage(run).value_or(CalleeOutage{}).amplification()))
      return false;
  }
  return has_later_episode(s, journal.episodes) && journal.is_audit_repeatable &&
         can_repeat_workload(s) && can_resume_clients(run);
}

}  // namespace

void advance_episode_audits(Run& run) {
  ServerJournal& journal = run.world().history().shared<ServerJournal>();
  EpisodeState& state = journal.episodes;
  if (!journal.audits_episodes || state.number == 0) return;
  if (journal.phases.phase == Phase::kFaults) return follow_episode(run, journal);
  if (!is_in_episode_audit(journal)) return;
  // No thorough audit can follow one in which the clients have reduced their load.
  if (run.extension().unloaded_at) state.is_brief = false;
  const bool has_passed = passes_early_audit(run, journal) && can_resume_clients(run);
  if (!has_passed && !is_audit_over(run, journal)) return;
  const bool goes_on = can_go_on(run, journal);
  // Taking members away costs two more audits, so only some of the brief ones do it.
  SurvivalAudit& survival = journal.cluster.survival;
  const bool may_return = may_bring_back(run.scenario());
  const bool is_chosen =
      may_return && (!state.is_brief || hash_of(run.scenario().world.seed, state.number) % 3 == 0);
  const std::vector<NodeId> absent =
      is_chosen || !goes_on ? members_to_take_away(run, journal) : std::vector<NodeId>();
  if (!(goes_on || ((state.is_brief || !absent.empty()) && can_resume_clients(run))) ||
      !(has_passed || verdict_of_audit(detail::checks_so_far(run)) == Verdict::kPass)) {
    state.stage = EpisodeState::Stage::kOver;
    return run.end_at(run.world().now());
  }
  journal.phases.phase = Phase::kDone;
  state.early = {};
  state.is_brief &= absent.empty() || is_chosen;
  if (!absent.empty()) return take_away(run, journal, absent);
  if (goes_on && survival.away) return bring_back(run, journal);
  state.is_brief = false;
  if (!goes_on) return move_end_of_faults(run, run.world().now() + 1_ms);
  survival.is_decided = false;
  state.passed = state.number;
  state.stage = EpisodeState::Stage::kNotBegun;
  move_end_of_faults(run, run.world().now() + kUsualLead);
}

void begin_episode_audit(const Scenario& s, ServerJournal& journal) {
  EpisodeState& state = journal.episodes;
  state.stage = EpisodeState::Stage::kAudit;
  // Only a run that has gone on after the user's final commands shows that they can be repeated.
  const bool may_destroy = runs_commands(s.workload) &&
                           s.workload->suite->has_own_final_command() &&
                           !journal.is_audit_harmless && state.passed == 0;
  state.is_brief = journal.has_brief_audits && s.workload && s.properties.empty() &&
                   !has_targets(s) && can_repeat_workload(s) && journal.is_audit_repeatable &&
                   !may_destroy;
}

Verdict verdict_of_audit(const std::vector<CheckResult>& checks) {
  Verdict verdict = Verdict::kPass;
  for (const CheckResult& check : checks) {
    if (!is_about_whole_run(check)) verdict = worse(verdict, check.verdict);
  }
  return verdict;
}

bool has_targets(const Scenario& s) {
  return s.steady || s.availability ||
         std::ranges::count(s.slo, Objective::Metric::kAmplification, &Objective::metric) <
             std::ssize(s.slo);
}

bool can_resume_clients(const Run& run) {
  const History& history = run.world().history();
  return !run.extension().unloaded_at && history.completions() == history.invocations();
}

bool can_pause_for_audits(const Scenario& s, const ServerJournal& journal) {
  const bool may_destroy = runs_commands(s.workload) && s.workload->suite->has_own_final_command();
  return !s.chaos.empty() && std::ranges::count(s.chaos, 0U, &ChaosEntry::episode) == 0 &&
         !has_targets(s) && can_repeat_workload(s) && journal.is_audit_repeatable &&
         (journal.is_audit_harmless || !may_destroy);
}

}  // namespace seedbed::servers
