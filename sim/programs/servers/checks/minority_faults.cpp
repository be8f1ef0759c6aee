#include "sim/programs/servers/checks/minority_faults.h"

#include <algorithm>
#include <ranges>
#include <set>

#include "sim/programs/servers/checks/server_disturbances.h"
#include "sim/verdict/findings.h"
#include "sim/verdict/rules.h"

namespace seedbed::servers {

namespace {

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
