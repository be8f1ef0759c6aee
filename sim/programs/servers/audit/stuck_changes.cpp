#include "sim/programs/servers/audit/stuck_changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "sim/base/text.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/lost_servers.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/verdict/findings.h"

namespace seedbed::servers {

namespace {

/// A control run makes the same changes without any fault, up to the first one of this kind.
std::optional<Duration> length_without_faults(const Run& run, const ClusterRecord& record,
                                              bool adds) {
  const auto plain = std::make_shared<Scenario>(*run.as_written());
  plain->chaos.clear();
  plain->triggers.clear();
  plain->duration += kLongestMeasurement * std::ssize(record.changes);
  Run control(plain);
  PhaseState& phases = control.world().history().shared<ServerJournal>().phases;
  phases.is_control = true;
  while (phases.phase < Phase::kFaults && control.step()) continue;
  for (const MemberChange& change : record.changes) {
    const std::optional<Duration> length = measure_change(control, change.member, change.adds);
    if (!length || change.adds == adds) return length;
  }
  return std::nullopt;
}

std::optional<Duration> usual_length(const Run& run, ClusterRecord& record, bool adds) {
  std::optional<Duration> longest;
  for (const MemberChange& change : record.changes) {
    if (change.adds == adds && change.has_succeeded)
      longest = std::max(longest, {change.ended_at - change.began_at});
  }
  if (longest) return longest;
  if (!record.usual_lengths.contains(adds))
    record.usual_lengths[adds] = length_without_faults(run, record, adds);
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
    if (!fault.counts() || fault.kind == &kAddMember || fault.kind == &kRemoveMember) continue;
    if (fault.is_open) return Time::never();
    end = std::max(end, fault.until + fault.aftermath);
  }
  return end;
}

std::string log_of_member(const World& world, NodeId member) {
  const auto* const server = dynamic_cast<const Server*>(world.process(member));
  if (server == nullptr) return "";
  const std::string log = quoted_log(server->log_excerpt());
  return fmt::format("\nthe server on {} is {}{}", world.names()(member),
                     server->role() == kDown ? "not running" : "running",
                     log.empty() ? ", and has logged nothing" : log);
}

void examine_failure(Run& run, ServerJournal& journal, MemberChange& change, Time attempted_at) {
  ClusterRecord& record = journal.cluster;
  const Duration recovery = recovery_time(run).value_or(Duration{});
  if (attempted_at <= change.began_at + recovery) return;
  const verdict::Disturbances faults = detail::disturbances_of(run);
  Time calm = end_of_other_faults(faults, record, change);
  if (attempted_at - recovery <= calm || !is_change_owed(run, faults, record, change)) return;
  // A swarm's lossy network would postpone the recovery time without end.
  if (journal.audits_episodes && !run.world().calm_since()) run.world().calm_down();
  if (faults.is_network_a_fault) calm = std::max(calm, faults.last_mishap());
  if (attempted_at <= calm + recovery) return;
  const std::optional<Duration> usual = usual_length(run, record, change.adds);
  if (!usual || attempted_at <= calm + recovery + *usual) return;
  change.is_abandoned = true;
  change.stuck = {
      change.member, change.adds, run.world().now(),
      fmt::format("`{}` of {} began at {}, and usually takes up to {}; the cluster had {} to "
                  "recover from {} on, but in an attempt at {}, {}{}",
                  (change.adds ? kAddMember : kRemoveMember).name,
                  run.world().names()(change.member), to_text(change.began_at),
                  verdict::rounded_text(*usual), to_text(recovery), to_text(calm),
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

std::optional<Duration> measure_change(Run& run, NodeId member, bool adds) {
  // Some clusters refuse a change until their members have been connected for five seconds.
  constexpr Duration kRest = 6_s, kStep = 50_ms;
  const Time limit = run.world().now() + kLongestMeasurement;
  if (!run.to(run.world().now() + kRest)) return std::nullopt;
  ServerJournal& journal = run.world().history().shared<ServerJournal>();
  const bool was_control = std::exchange(journal.phases.is_control, true);
  Fault fault = {.info = adds ? &kAddMember : &kRemoveMember};
  fault.who = Selector::of({member});
  const std::optional<std::size_t> record = run.begin_fault(fault);
  const std::vector<MemberChange>& changes = journal.cluster.changes;
  for (Time t = run.world().now(); record && !changes.back().is_over() && t < limit && run.to(t);)
    t = t + kStep;
  journal.phases.is_control = was_control;
  if (!record) return std::nullopt;
  run.end_fault(*record);
  const MemberChange& change = changes.back();
  return change.has_succeeded ? std::optional(change.ended_at - change.began_at) : std::nullopt;
}

}  // namespace seedbed::servers
