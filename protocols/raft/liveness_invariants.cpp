// What must have happened by the end of the recovery phase.
#include <algorithm>

#include "protocols/raft/rule_invariants.h"

namespace seedbed::raft {

namespace {

ServerSet live_servers(const Servers<Server>& servers) {
  ServerSet live;
  for (const NodeId n : ServerSet::first(servers.count())) {
    if (servers[n] != nullptr) live.insert(n);
  }
  return live;
}

void check_member(const RuleStep& step, NodeId leader) {
  const Server& s = step.s;
  const Server& model = *step.servers[leader];
  step.require(s.current_term() == model.current_term() && s.leader() == leader,
               "every live member eventually follows the leader");
  step.require(s.log().last() == model.log().last() && s.last_applied() == s.log().last_index(),
               "every live member eventually applies the leader's whole log",
               "the member has applied {} of {} entries", s.last_applied(),
               model.log().last_index());
  step.require(step.n == leader || model.progress(step.n).match == model.log().last_index(),
               "the leader eventually learns that a member has caught up");
  const std::uint32_t limit = s.parameters().snapshot_entries;
  step.require(limit == 0 || s.last_applied() - s.log().base().index < limit,
               "a log is compacted after snapshot_entries entries");
}

}  // namespace

void CaughtUp::when_settled(const Servers<Server>& servers, Report& report) {
  const ServerSet live = live_servers(servers);
  if (live.empty()) return;
  report.examined();
  NodeId leader;
  for (const NodeId n : live) {
    if (servers[n]->raft_role() != Role::kLeader) continue;
    if (!leader || servers[n]->current_term() > servers[leader]->current_term()) leader = n;
  }
  if (!leader) {
    return report.fail("no leader in the end", {},
                       "there is no leader, although all faults have ended");
  }
  const Server& s = *servers[leader];
  const RuleStep step{servers, leader, s, report, {}, false};
  const bool is_admitting = s.newcomers() && (*s.newcomers() - live).empty();
  step.require(!s.configuration().is_joint() && !is_admitting,
               "an accepted membership change finishes");
  step.require(!s.transfer_target(), "a leadership transfer finishes or is abandoned");
  for (const NodeId n : s.configuration().members() & live) {
    check_member({servers, n, *servers[n], report, {}, false}, leader);
  }
}

}  // namespace seedbed::raft
