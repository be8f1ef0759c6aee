#include "sim/programs/servers/audit/stuck_changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/programs/nodes/log.h"
#include "sim/programs/servers/audit/control_runs.h"
#include "sim/programs/servers/checks/outage_log.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/lost_servers.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/verdict/findings.h"

namespace seedbed::servers {

namespace {

std::optional<Duration> usual_length(const Run& run, ClusterRecord& record, bool adds) {
  std::optional<Duration> longest;
  for (const MemberChange& change : record.changes) {
    if (change.adds == adds && change.has_succeeded)
      longest = std::max(longest, {change.ended_at - change.began_at});
  }
  if (longest) return longest;
  if (!record.usual_lengths.contains(adds))
    record.usual_lengths[adds] = length_without_faults(run, adds);
  return record.usual_lengths[adds];
}

/// A cluster may refuse changes while it lacks a member, except for the removal of that one.
bool is_change_owed(const Run& run, const verdict::Disturbances& faults,
                    const ClusterRecord& record, const MemberChange& change) {
  std::set<NodeId> lost = detail::lost_servers(run, faults).members;
  if (!change.adds && record.remove_on != CommandHost::kMember) lost.erase(change.member);
  const Scenario& s = run.scenario();
  const bool recovers =
      runs_commands(s.workload) ? s.workload->suite->must_recover : s.promise.recovers;
  return recovers && lost.empty() && !faults.persistent.exist();
}

/// Other changes count only once they have succeeded, because they may be waiting for this one.
Time end_of_other_faults(const verdict::Disturbances& faults, const ClusterRecord& record,
                         const MemberChange& change) {
  Time end = change.began_at;
  for (const MemberChange& other : record.changes) end = std::max(end, other.ended_at);
  for (const verdict::Disturbance& fault : faults.faults) {
    const bool is_change = fault.kind == &kAddMember || fault.kind == &kRemoveMember;
    if (is_change || fault.reach == verdict::Disturbance::Reach::kNothing) continue;
    if (fault.is_open) return Time::never();
    end = std::max(end, fault.until + fault.aftermath);
  }
  return end;
}

void examine_failure(Run& run, ServerJournal& journal, MemberChange& change, Time attempted_at) {
  ClusterRecord& record = journal.cluster;
  const Duration recovery = recovery_time(run).value_or(Duration{});
  if (attempted_at <= change.began_at + recovery) return;
  const verdict::Disturbances faults = detail::disturbances_of(run);
  Time calm = end_of_other_faults(faults, record, change);
  change.is_owed = is_change_owed(run, faults, record, change);
  if (attempted_at - recovery <= calm || !change.is_owed) return;
  // A swarm's lossy network would postpone the recovery time without end.
  if (journal.audits_episodes && !run.world().calm_since()) run.world().calm_down();
  if (faults.is_network_a_fault) calm = std::max(calm, faults.last_mishap());
  if (attempted_at <= calm + recovery) return;
  const std::optional<Duration> usual = usual_length(run, record, change.adds);
  if (!usual || attempted_at <= calm + recovery + *usual) return;
  change.is_abandoned = true;
  change.stuck = {
      change.member, run.world().now(),
      fmt::format("a member cannot {}: {}", change.adds ? "join" : "leave",
                  nodes::shape_of_line(change.error)),
      fmt::format("`{}` of {} began at {}, and usually takes up to {}; the cluster had {} to "
                  "recover from {} on, but in an attempt at {}, {}{}",
                  (change.adds ? kAddMember : kRemoveMember).name,
                  run.world().names()(change.member), to_text(change.began_at),
                  verdict::rounded_text(std::max(*usual, 1_ms)), to_text(recovery), to_text(calm),
                  to_text(attempted_at), change.error, log_of_member(run.world(), change.member))};
}

}  // namespace

void watch_member_changes(Run& run, ServerJournal& journal) {
  journal.cluster.changes_at_once = run.scenario().promise.changes_at_once;
  if (journal.phases.is_control) return;
  for (MemberChange& change : journal.cluster.changes) {
    if (!change.failed_at || change.is_over()) continue;
    examine_failure(run, journal, change, *std::exchange(change.failed_at, std::nullopt));
  }
}

}  // namespace seedbed::servers
