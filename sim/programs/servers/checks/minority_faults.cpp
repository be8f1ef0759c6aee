#include "sim/programs/servers/checks/minority_faults.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>

#include "sim/base/text.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/verdict/findings.h"
#include "sim/verdict/rules.h"

namespace seedbed::servers {

namespace {

/// A fault, together with the time in which the cluster may still be recovering from it.
struct Impairment {
  Time from, until;
  std::vector<NodeId> nodes;
  bool concerns_all = false;  // An action or a change of the members may, wherever it runs.
  std::string name;
};

std::vector<Impairment> impairments_of(const Run& run, const verdict::Disturbances& record) {
  const ChaosPlan& plan = run.scenario().chaos;
  const Duration recovery = recovery_time(run).value_or(Duration{});
  std::vector<Impairment> all;
  std::uint32_t episode = 0;
  for (const auto& [fault, made] : std::views::zip(record.faults, run.chaos().records())) {
    // An episode begins only once the cluster has recovered from the earlier ones.
    if (fault.entry < plan.size() && plan[fault.entry].episode > episode) {
      episode = plan[fault.entry].episode;
      for (Impairment& earlier : all) {
        if (earlier.until != Time::never()) earlier.until = std::min(earlier.until, fault.from);
      }
    }
    if (fault.reach != verdict::Disturbance::Reach::kService) continue;
    const bool lasts = !made.until && (fault.is_open || fault.kind == &kTakeAway);
    const bool is_lost =
        std::ranges::any_of(fault.nodes, [&](NodeId n) { return record.has_lost(fault, n); });
    const std::vector<NodeId> nodes = detail::impaired_by(made);
    all.push_back(
        {fault.from, lasts || is_lost ? Time::never() : fault.until + fault.aftermath + recovery,
         nodes,
         fault.kind == &kRunAction || fault.kind == &kAddMember || fault.kind == &kRemoveMember,
         fmt::format("`{}` of {} at {}", fault.name,
                     fmt::join(nodes | std::views::transform(run.world().names()), ", "),
                     to_text(fault.from))});
  }
  return all;
}

bool is_minority(const Run& run, const ClusterRecord& cluster,
                 const verdict::MinorityFault& fault) {
  std::int64_t members = run.scenario().nodes;
  for (const MemberChange& change : cluster.changes) {
    if (change.has_succeeded && change.ended_at <= fault.from) members += change.adds ? 1 : -1;
  }
  const auto later = cluster.leaders.upper_bound(fault.from);
  const NodeId leader = later == cluster.leaders.begin() ? kNobody : std::prev(later)->second;
  return !fault.impaired.empty() && 2 * std::ssize(fault.impaired) < members &&
         !fault.impaired.contains(leader) &&
         fault.impaired.rbegin()->value <= run.world().servers();
}

}  // namespace

std::vector<verdict::MinorityFault> minority_faults(const Run& run, const ServerJournal& journal,
                                                    const verdict::Disturbances& record) {
  if (!run.scenario().promise.interruption) return {};
  std::vector<Impairment> all = impairments_of(run, record);
  // The first election may outlast the warm-up.
  Time serves_from = Time::never();
  for (const ServerRecord& server : journal.servers)
    serves_from = std::min(serves_from, server.first_served.value_or(Time::never()));
  all.insert(all.begin(), {Time{}, serves_from, {}, true, ""});
  std::set<Time> bounds;
  for (const Impairment& one : all) bounds.insert({one.from, one.until});
  std::vector<verdict::MinorityFault> periods;
  for (const auto& [from, until] : bounds | std::views::pairwise) {
    verdict::MinorityFault period = {from, until, {}, ""};
    bool concerns_all = false;
    for (const Impairment& one : all) {
      if (one.from > from || one.until <= from) continue;
      period.impaired.insert_range(one.nodes);
      period.name = one.name;
      concerns_all |= one.concerns_all;
    }
    if (concerns_all || !is_minority(run, journal.cluster, period)) continue;
    const bool continues = !periods.empty() && periods.back().until == from &&
                           periods.back().impaired == period.impaired;
    if (continues) periods.back().until = until;
    else periods.push_back(std::move(period));
  }
  return periods;
}

void add_promise_of_majority(const Run& run, std::vector<verdict::DeclaredPromise>& all) {
  if (!run.scenario().promise.interruption) return;
  const verdict::Disturbances record = detail::disturbances_of(run);
  const std::vector<Operation> operations = run.world().history().operations();
  const auto is_test = [&](const verdict::MinorityFault& fault) {
    return !verdict::follows_lost_message(record, fault.from, fault.until) &&
           std::ranges::any_of(operations, [&](const Operation& op) { return fault.spares(op); });
  };
  all.push_back(
      {"promise.interruption", verdict::kRecovery,
       "let a fault hit a minority without the leader, while no other fault is recent, "
       "the network loses nothing, and clients call the other servers",
       std::ranges::any_of(minority_faults(run, server_journal(run.world()), record), is_test)});
}

}  // namespace seedbed::servers
