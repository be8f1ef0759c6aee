#include "sim/programs/servers/audit/survival_audit.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <tuple>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "sim/programs/servers/audit/episode_audits.h"
#include "sim/programs/servers/audit/phases.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/spec/commands.h"
#include "sim/run/evaluation/checks.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/lost_servers.h"
#include "sim/run/extension.h"
#include "sim/verdict/findings.h"

namespace seedbed::servers {

namespace {

/// Counts the faults from this record on that have hit the server.
std::ptrdiff_t hits_on(NodeId server, const verdict::Disturbances& record, std::size_t first = 0) {
  return std::ranges::count_if(std::span(record.faults).subspan(first), [&](const auto& fault) {
    return fault.hits(server) && fault.kind != &kTakeAway && fault.kind != &kRunAction;
  });
}

/// A server may refuse to work with damaged data, and is then as good as lost.
bool is_working_member(const Run& run, const ServerJournal& journal,
                       const verdict::Disturbances& record, NodeId n) {
  if (!run.world().is_member(n) || !is_available(run.world(), n, {})) return false;
  if (!detail::is_counted_member(run, record, n)) return false;
  return !record.has_damaged_data(n) || journal.of(n).last_served > journal.of(n).started_at;
}

}  // namespace

bool audits_survival(const Scenario& s) {
  return s.promise.survives > 0U && s.nodes > 1 && !s.application && s.workload &&
         !runs_commands(s.workload) && may_extend_recovery(s) && s.properties.empty() &&
         !has_targets(s);
}

bool may_bring_back(const Scenario& s) {
  return s.promise.faults != detail::PromisedFaults::kDeployments &&
         std::ranges::none_of(s.swarm, [](const SwarmItem& item) {
           return std::ranges::count(item.without, faults::kPause.name) > 0;
         });
}

std::vector<NodeId> members_to_take_away(const Run& run, const ServerJournal& journal) {
  const Scenario& s = run.scenario();
  const World& world = run.world();
  if (journal.cluster.survival.is_decided || !audits_survival(s) || !can_extend(run)) return {};
  const verdict::Disturbances record = detail::disturbances_of(run);
  if (record.persistent.exist() ||
      std::ranges::count(journal.cluster.changes, false, &MemberChange::has_succeeded) > 0)
    return {};
  std::vector<NodeId> members;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (is_working_member(run, journal, record, n)) members.push_back(n);
  }
  const std::size_t missing = s.nodes - std::min<std::size_t>(members.size(), s.nodes);
  const std::size_t lost = std::max(missing, detail::lost_servers(run, record).against_promise());
  const std::size_t allowed = std::min(s.promise.survives.value_or(0), s.nodes - 1);
  // Without the leader, the others must also hold an election.
  const std::size_t first = std::min(journal.episodes.first_record, record.faults.size());
  std::ranges::sort(members, {}, [&](NodeId n) {
    const bool leads = world.process(n)->role() == s.protocol->roles[0].name;
    return std::tuple(hits_on(n, record, first), !leads, hits_on(n, record),
                      hash_of(s.world.seed, n.value));
  });
  // The clients keep one of the servers that they may call.
  const auto called = std::find_first_of(members.rbegin(), members.rend(),
                                         s.workload->servers.begin(), s.workload->servers.end());
  if (called != members.rend()) members.erase(std::next(called).base());
  members.resize(std::min(members.size(), allowed - std::min(lost, allowed)));
  std::ranges::sort(members);
  return members;
}

void take_away(Run& run, ServerJournal& journal, const std::vector<NodeId>& members) {
  SurvivalAudit& state = journal.cluster.survival;
  SEEDBED_ASSERT(!state.away && !members.empty(), "one set of members is away at a time");
  state.needed.clear();
  const verdict::Disturbances record = detail::disturbances_of(run);
  const std::size_t first = std::min(journal.episodes.first_record, record.faults.size());
  for (NodeId n{1}; n.value <= run.world().servers(); ++n.value) {
    if (run.world().is_member(n) && std::ranges::count(members, n) == 0 &&
        hits_on(n, record, first) > 0)
      state.needed.push_back(n);
  }
  move_end_of_faults(run, run.world().now() + 1_ms);
  Fault fault = {.info = &kTakeAway};
  fault.who = Selector::of(members);
  fault.persists = true;
  state.away = run.begin_fault(fault);
  state.is_decided = state.has_tested = true;
  run.chaos().heal(run.world());  // The scenario's own faults do not begin again.
}

void bring_back(Run& run, ServerJournal& journal) {
  move_end_of_faults(run, run.world().now() + 1_ms);
  run.end_fault(std::exchange(journal.cluster.survival.away, std::nullopt).value());
  run.chaos().heal(run.world());
}

void advance_survival_audit(Run& run, ServerJournal& journal) {
  SurvivalAudit& state = journal.cluster.survival;
  if (state.is_decided || journal.cluster.audit.stage != ReplicaAudit::Stage::kOver ||
      (journal.audits_episodes && journal.episodes.number > 0))
    return;
  const std::vector<NodeId> members = members_to_take_away(run, journal);
  if (!members.empty() && !can_resume_clients(run)) return;
  state.is_decided = true;
  if (!members.empty() && verdict_of_audit(detail::checks_so_far(run)) == Verdict::kPass)
    take_away(run, journal, members);
}

}  // namespace seedbed::servers
