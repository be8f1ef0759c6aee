#include "sim/programs/servers/audit/early_audit.h"

#include "sim/audit/auditor.h"
#include "sim/programs/servers/audit/boot.h"
#include "sim/programs/servers/audit/episode_audits.h"
#include "sim/programs/servers/audit/replica_audit.h"
#include "sim/programs/servers/checks/audited.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/evaluation/checks.h"
#include "sim/workload/client_timers.h"

namespace seedbed::servers {

/// The load is over, so this starts none. Clients that have read will read again.
static void move_final_reads(Run& run, Duration by) {
  SEEDBED_ASSERT(run.world().now() > run.scenario().clients_stop(), "the clients have stopped");
  for (std::uint32_t i = 1; i <= run.scenario().workload->clients; ++i) {
    const NodeId client{run.world().servers() + i};
    if (run.world().is_up(client))
      run.world().tell(client, detail::Extend{.by = by, .moves_faults = true});
  }
}

static bool passes_early_reads(Run& run, ServerJournal& journal) {
  EpisodeState& state = journal.episodes;
  // The margin allows for the clocks of the clients, and for their pauses between two reads.
  constexpr Duration kMargin = 50_ms, kInterval = 20_ms;
  const Scenario& s = run.scenario();
  const Time now = run.world().now();
  const History& history = run.world().history();
  std::optional<Time>& reads_at = state.early.reads_at;
  if (now >= state.wakes_at) run.wake_at(state.wakes_at = now + kInterval);
  if (now <= s.clients_stop() || history.completions() == 0) return false;
  const bool is_late = now + kMargin * (reads_at ? 2 : 8) >= s.final_reads_at();
  const bool is_idle = history.completions() == history.invocations() &&
                       are_servers_available(run.world(), kTimeToStart);
  if (!reads_at) {
    // The reads for eventual consistency come in two rounds with a long pause.
    state.early.is_over = is_late || s.workload->all_read_back || judges_clients_by(s, "eventual");
    if (is_idle && !state.early.is_over)
      move_final_reads(run, reads_at.emplace(now + kMargin * 2) - s.final_reads_at());
    return false;
  }
  const auto last = history.completed(history.completions() - 1);
  const bool has_read = is_idle && now >= std::max(*reads_at, last.returned_at) + kMargin;
  const std::optional<bool> agree = has_read ? compare_members_early(run, journal) : std::nullopt;
  if (!agree.has_value() && !is_late) return false;
  state.early.is_over = true;
  move_final_reads(run, s.final_reads_at() - *reads_at);
  const Duration settle = (*reads_at - kMargin - s.clients_stop()) * 2;
  const bool passes = agree.value_or(false) && last.completion != Completion::kInfo &&
                      verdict_of_audit(detail::checks_with_settle(run, settle)) == Verdict::kPass;
  if (!passes || !can_resume_clients(run)) journal.cluster.audit = {};
  return passes;
}

bool passes_early_audit(Run& run, ServerJournal& journal) {
  const Scenario& s = run.scenario();
  EpisodeState& state = journal.episodes;
  if (!state.is_brief || state.early.is_over) return false;
  // Only the services of an application have health checks to wait for.
  const bool may_read = !s.application || journal.phases.phase == Phase::kAudit;
  if (!runs_commands(s.workload)) return may_read && passes_early_reads(run, journal);
  if (journal.phases.phase != Phase::kDone) return false;
  state.early.is_over = true;
  return !has_view(s) && verdict_of_audit(detail::checks_so_far(run)) == Verdict::kPass;
}

}  // namespace seedbed::servers
