// The audit of an episode, whether a scenario or a search has chosen it, is the ordinary end of a
// run:
//
//   episode -> the faults end -> calm -> final reads or commands -> all checks
//      ^------------------------------------------------------------ pass
//
// Any other verdict ends the run, so no later restart can heal what an episode has broken, and no
// later write can hide a loss. The run's result is then that of this audit.
//
// With `brief_audits`, it needs fewer operations if none fails, reads a sample of the earlier
// rounds, and may pass early (early_audit.h). A thorough audit then follows the last one.
#pragma once

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Call it after each event. References to the run's scenario become invalid.
void advance_episode_audits(Run& run);

void begin_episode_audit(const Scenario& scenario, ServerJournal& journal);
inline bool is_in_episode_audit(const ServerJournal& journal) {
  return journal.episodes.stage == EpisodeState::Stage::kAudit;
}

/// The verdict without the checks that only a whole run can decide, such as its objectives.
Verdict verdict_of_audit(const std::vector<CheckResult>& checks);

/// Whether the scenario has targets against which the silence of an audit would count.
bool has_targets(const Scenario& scenario);
/// Clients that have reduced their load, or that still wait for a response, cannot begin again.
bool can_resume_clients(const Run& run);
/// Whether such stops would change nothing else that the scenario asks for.
bool can_pause_for_audits(const Scenario& scenario, const ServerJournal& journal);

}  // namespace seedbed::servers
