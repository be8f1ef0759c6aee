// The invariants of two-phase commit, over groups: of each they look at the member that speaks for
// it in its newest life. And that the members of a group read one journal.
#pragma once

#include <algorithm>
#include <map>
#include <string_view>
#include <vector>

#include "protocols/commit_over_raft/member.h"
#include "protocols/two_phase_commit/invariants.h"
#include "protocols/two_phase_commit/liveness_invariants.h"
#include "protocols/two_phase_commit/lock_invariants.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"
#include "sim/protocol/design/service_process.h"

namespace seedbed::commit_over_raft {

/// Who speaks for each group, by the group's name. A member that does not know yet that it was
/// succeeded speaks for nobody.
class Speakers {
 public:
  Speakers(const Servers<Member>& servers, const Member& any, PerNode<tpc::Life>& newest)
      : servers_(servers), any_(any), newest_(newest) {}
  const Member* operator[](NodeId group) const {
    for (const NodeId n : any_.journal_at(group).nodes) {
      const Member* member = servers_[n];
      if (member != nullptr && member->speaks() && member->life() == newest_[group]) return member;
    }
    return nullptr;
  }

 private:
  const Servers<Member>& servers_;
  const Member& any_;
  PerNode<tpc::Life>& newest_;
};

/// An invariant of two-phase commit that takes groups for its nodes.
template <class Invariant>
class OfGroups {
 public:
  static constexpr std::string_view kName = Invariant::kName;
  static constexpr std::string_view kVacuousIf = Invariant::kVacuousIf;
  bool concerned(NodeId, const Member& member) {
    if (!member.speaks()) return false;
    tpc::Life& newest = newest_[member.group()];
    newest = std::max(newest, member.life());
    return member.life() == newest && invariant_.concerned(member.group(), member);
  }
  void after(const Servers<Member>& servers, NodeId, const Member& member, Report& report) {
    invariant_.after(Speakers(servers, member, newest_), member.group(), member, report);
  }

 private:
  Invariant invariant_;
  PerNode<tpc::Life> newest_;
};

/// Returns the records of the replica on a member's server.
inline const Records& replica_of(const World& world, const Member& member) {
  using namespace seedbed::detail;
  const ProcessBase* replica = world.process(member.self(), member.journal_at(member.self()).id);
  const AnyMachine& machine = static_cast<const ServiceProcess*>(replica)->state().machine();
  return static_cast<const MachineOf<Journal>&>(machine).state().records;
}

/// Whoever may have to speak next knows what the speakers before it have written: the journals of a
/// group's members are beginnings of one another.
class OneJournal {
 public:
  static constexpr std::string_view kName = "one_journal";
  static constexpr std::string_view kVacuousIf = "no journal record was read twice";
  bool concerned(NodeId n, const Member& member) { return member.records().size() != seen_[n]; }
  void after(const Servers<Member>& servers, NodeId n, const Member& member, Report& report) {
    const Records& replica = replica_of(servers.world(), member);
    const SharedLog<tpc::Record>& mine = member.records();
    SharedLog<tpc::Record>& first = first_[member.group()];
    std::uint64_t& seen = seen_[n];
    if (mine.size() < seen) seen = 0;  // restarted: it reads everything again
    while (first.size() < replica.size()) first.append(replica[first.size() + 1]);
    while (seen < mine.size()) {
      ++seen;
      if (seen <= first.last_index()) report.examined();
      if (seen > first.last_index()) {
        first.append(mine[seen]);
      } else if (first[seen] != mine[seen]) {
        report.fail(
            "two members of a group read different records", {n},
            fmt::format("{} read the {} record of transaction {} at position {} of its group's "
                        "journal, but another member read the {} record of transaction {}",
                        to_text(n), name_of(mine[seen].kind), brief_text(mine[seen].txn), seen,
                        name_of(first[seen].kind), brief_text(first[seen].txn)));
      }
    }
  }

 private:
  PerNode<std::uint64_t> seen_;
  PerNode<SharedLog<tpc::Record>> first_;  // by group: as the first that read it had it
};

/// Every group has a speaker, every member has read the whole journal, and two-phase commit has
/// finished its transactions.
class TransactionsFinish {
 public:
  static constexpr std::string_view kName = tpc::kTransactionsFinish.name;
  static constexpr std::string_view kVacuousIf = "no transaction began";
  void when_settled(const Servers<Member>& servers, Report& report) {
    const World& world = servers.world();
    std::vector<const Member*> members;
    PerNode<tpc::Life> newest;
    for (NodeId n{1}; n.value <= world.initial_servers(); ++n.value) {
      if (servers[n] == nullptr) continue;
      const Member& member = *members.emplace_back(servers[n]);
      newest[member.group()] = std::max(newest[member.group()], member.life());
    }
    const Member& any = *members.at(0);
    const auto round = tpc::locks_released_within(any.commit_parameters(), world.config());
    if (!round || !tpc::has_been_quiet(world, *round * 2, report)) return;
    const Speakers speakers(servers, any, newest);
    std::map<NodeId, tpc::LogSummary> logs;
    for (const Member* member : members) {
      const Member* speaker = speakers[member->group()];
      if (speaker == member) logs[member->group()].read(member->records());
      if (speaker == nullptr || speaker->records().size() != replica_of(world, *member).size()) {
        return report.fail(
            "a group has not caught up", {member->group()},
            fmt::format("long after the faults ended, the group of {} has no active leader, or has "
                        "a member that has not read the whole journal",
                        to_text(member->group())));
      }
    }
    tpc::check_finished<tpc::ByItsCoordinator>(speakers, logs, report);
  }
};

}  // namespace seedbed::commit_over_raft
