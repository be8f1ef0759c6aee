#include "protocols/replication/invariants.h"

#include <algorithm>

namespace seedbed::replication {

void AcknowledgedIsKept::after(const Servers<Server>&, NodeId n, const Server& s, Report& report) {
  const SharedLog<Entry>& log = s.log();
  if (s.epoch() > epoch_) {
    epoch_ = s.epoch();
    Index i = 1;
    while (i <= kept_.last_index() && i <= log.last_index() && log[i] == kept_[i]) ++i;
    if (i <= kept_.last_index()) {
      report.fail("a new leader lacks what was acknowledged", {n},
                  fmt::format("{} is the leader in epoch {}, but its log lacks entry {} ({}), "
                              "which was acknowledged",
                              to_text(n), epoch_, i, brief_text(kept_[i])));
      kept_.truncate(i);
    }
  }
  const Index promised = strict_ ? acknowledged(s) : s.guaranteed();
  if (promised < acknowledged(s)) {
    report.skip("the leader fell back to asynchronous replication, which does not guarantee it");
  }
  const Index end = s.epoch() == epoch_ ? std::min(promised, log.last_index()) : 0;
  if (end > 0) report.examined();
  while (kept_.last_index() < end) kept_.append(log, kept_.last_index() + 1);
}

void FollowersFollow::after(const Servers<Server>& servers, NodeId n, const Server& s,
                            Report& report) {
  const Position before = seen_[n];
  seen_[n] = s.confirmed();
  for (std::uint32_t i = 2; i <= servers.count(); ++i) {
    const Server* const leader = servers[NodeId{i}];
    if (leader == nullptr || !leader->leads() || leader->epoch() != s.confirmed().epoch) continue;
    const bool same = before.epoch == s.confirmed().epoch;
    Index at = same ? std::min(before.index, s.confirmed().index) + 1 : 1;
    const Index end =
        std::min({s.confirmed().index, s.log().last_index(), leader->log().last_index()});
    if (at <= end) report.examined();
    while (at <= end && s.log()[at] == leader->log()[at]) ++at;
    if (at > end) return;
    return report.fail(
        "a follower has another entry than its leader", {n, NodeId{i}},
        fmt::format("{} follows {} and stores {} as entry {}, but the leader stores {}", to_text(n),
                    to_text(NodeId{i}), brief_text(s.log()[at]), at,
                    brief_text(leader->log()[at])));
  }
}

void EpochsKept::after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report) {
  Seen& seen = seen_[n];
  // A crash may undo a promise that the server has not announced yet.
  if (seen.incarnation != servers.incarnation(n)) seen = {servers.incarnation(n), s.epoch(), {}};
  const bool follows = seen.confirmed != s.confirmed() && s.confirmed() != Position{};
  if (follows) report.examined();
  if (follows && s.confirmed().epoch < seen.promised) {
    report.fail(
        "a server follows an older leader", {n},
        fmt::format("{} accepts entries from the leader of epoch {} after it has seen epoch {}",
                    to_text(n), s.confirmed().epoch, seen.promised));
  }
  seen.promised = std::max(seen.promised, s.epoch());
  seen.confirmed = s.confirmed();
}

void ChainOrder::after(const Servers<ChainServer>& servers, NodeId n, const ChainServer& s,
                       Report& report) {
  const NodeId p = s.predecessor();
  const ChainServer* const before = p ? servers[p] : nullptr;
  if (before == nullptr || before->epoch() != s.epoch()) return;
  Index at = seen_[n].epoch == s.epoch() ? seen_[n].index + 1 : 1;
  const Index end = s.log().last_index();
  if (at <= end) report.examined();
  while (at <= end && at <= before->log().last_index() && s.log()[at] == before->log()[at]) ++at;
  seen_[n] = {s.epoch(), end};
  if (at > end) return;
  const bool lacks = at > before->log().last_index();
  report.fail("a server lacks what its successor has", {p, n},
              fmt::format("{} stores {} as entry {}, but its predecessor {} stores {}", to_text(n),
                          brief_text(s.log()[at]), at, to_text(p),
                          lacks ? "none" : brief_text(before->log()[at])));
}

void ReplicasAgree::eventually(const Servers<Server>& servers, Report& report) {
  constexpr std::uint32_t kMinHeartbeats = 20;
  for (std::uint32_t l = 2; l <= servers.count(); ++l) {
    const Server* const leader = servers[NodeId{l}];
    if (leader == nullptr || !leader->leads()) continue;
    if (leader->beats() < kMinHeartbeats) {
      report.skip("the run was too short: the leader was promoted fewer than 20 heartbeats ago");
      continue;
    }
    for (std::uint32_t i = 2; i <= servers.count(); ++i) {
      const Server* const s = servers[NodeId{i}];
      if (s == nullptr || s == leader || s->epoch() != leader->epoch()) continue;
      report.examined();
      if (s->commit() >= leader->commit()) continue;
      report.fail(
          "a replica has not caught up", {NodeId{i}},
          fmt::format("at the end of the run, {} has committed up to entry {}, but its leader {} "
                      "has committed up to entry {}",
                      to_text(NodeId{i}), s->commit(), to_text(NodeId{l}), leader->commit()));
    }
  }
}

}  // namespace seedbed::replication
