// Changes the members of a real cluster:
//
//   remove:  it is no member --> the command, until it succeeds
//   add:     its disk is emptied --> the command --+-- succeeds --> it starts, and is a member
//                                       ^          |
//                                       '----------+-- fails --> it starts, if it has not yet
//
// Some systems must be told of a server before it starts, and others can be told only afterwards.
// A server that runs the command itself starts first. It is no member while the outcome is open, so
// nothing relies on it.
#include <algorithm>
#include <set>

#include "sim/chaos/common_fields.h"
#include "sim/chaos/selector.h"
#include "sim/programs/servers/faults/server_faults.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/world/world.h"

namespace seedbed::servers {

namespace {

constexpr FaultField kAddMemberFields[] = {
    {"add_member", &Fault::who, true, "spares or removed servers to add; members are ignored"}};
constexpr FaultField kRemoveMemberFields[] = {
    {"remove_member", &Fault::who, true, "members to remove; their servers are not stopped"}};
constexpr FaultField kTakeAwayFields[] = {{"take_away", &Fault::who, true, "members to take away"}};

ServerJournal& journal_of(World& world) { return world.history().shared<ServerJournal>(); }

std::vector<NodeId> members_other_than(const World& world, NodeId other) {
  std::vector<NodeId> members;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (n != other && world.is_member(n)) members.push_back(n);
  }
  return members;
}

void begin_change(World& world, Firing& firing) {
  const bool adds = firing.fault.info == &kAddMember;
  std::vector<MemberChange>& changes = journal_of(world).cluster.changes;
  for (const NodeId n :
       resolve(firing.fault.who, world, firing.rng, adds ? Pool::kSpares : Pool::kServers)) {
    if (n.value > world.servers()) continue;
    // The changes that are still waiting come first.
    bool will_be_member = world.is_member(n);
    for (const MemberChange& change : changes) {
      if (change.member == n && !change.is_over()) will_be_member = change.adds;
    }
    if (will_be_member == adds) continue;
    firing.record.on.push_back(n);
    changes.push_back({firing.under_way.record, n, adds});
  }
}

/// It does nothing the second time. A cluster may refuse an older version than it has, so a new
/// member gets the latest.
void start_new_member(World& world, NodeId server) {
  ServerJournal& journal = journal_of(world);
  if (!journal.cluster.added.insert(server).second) return;
  for (const NodeId n : members_other_than(world, server)) {
    if (journal.of(n).upgrades.size() > journal.of(server).upgrades.size())
      journal.of(server).upgrades = journal.of(n).upgrades;
  }
  world.is_spare(server) ? world.join(server) : world.restart(server);
}

void prepare_change(World& world, MemberChange& change) {
  ClusterRecord& record = journal_of(world).cluster;
  change.has_begun = true;
  change.began_at = world.now();
  world.membership().exclude(change.member);
  if (!change.adds) return;
  world.crash(change.member, {});
  world.wipe(change.member);
  record.added.erase(change.member);
  if (record.add_on == CommandHost::kMember) start_new_member(world, change.member);
}

/// A paused server is still running.
bool is_server_running(const World& world, NodeId server) {
  return world.is_up(server) && world.process(server)->role() != kDown;
}

std::vector<NodeId> hosts_of_command(World& world, const MemberChange& change) {
  const CommandHost where = journal_of(world).cluster.host_of(change);
  const bool is_own = where == CommandHost::kMember || (where == CommandHost::kMemberIfUp &&
                                                        is_server_running(world, change.member));
  std::vector<NodeId> hosts =
      is_own ? std::vector{change.member} : members_other_than(world, change.member);
  std::erase_if(hosts, [&](NodeId n) { return !is_available(world, n, {}); });
  return hosts;
}

void note_failure(World& world, MemberChange& change, Time attempted_at, std::string error) {
  constexpr Duration kPause = 500_ms;
  change.failed_at = attempted_at;
  change.error = std::move(error);
  change.next_attempt_at = world.now() + kPause;
}

/// Several hosts take turns, because any of them may be cut off.
void attempt_change(World& world, MemberChange& change) {
  using Kind = RunClusterCommand::Kind;
  const std::vector<NodeId> hosts = hosts_of_command(world, change);
  if (hosts.empty())
    return note_failure(world, change, world.now(), "no server was available to run the command");
  const NodeId host = hosts[change.attempts++ % hosts.size()];
  ServerJournal& journal = journal_of(world);
  change.attempt = {++journal.cluster.last_ticket, world.now(), host, journal.of(host).starts};
  world.inject(host, ServiceId{},
               RunClusterCommand{change.attempt->ticket, change.adds ? Kind::kAdd : Kind::kRemove,
                                 change.member});
}

/// Returns nothing while the command may still be running.
std::optional<MemberAnswer> outcome_of_attempt(World& world, const MemberChange::Attempt& attempt) {
  ServerJournal& journal = journal_of(world);
  if (auto answer = journal.cluster.collect(attempt.ticket)) return answer;
  if (is_server_running(world, attempt.host) && journal.of(attempt.host).starts == attempt.starts &&
      world.now() <= attempt.began_at + RunClusterCommand::kTimeout + 500_ms)
    return std::nullopt;
  return MemberAnswer{.error = "the server on which it ran has stopped"};
}

void advance_change(World& world, MemberChange& change) {
  // The new server has to start before it can run the command.
  if (!change.has_begun) {
    prepare_change(world, change);
    if (change.adds && journal_of(world).cluster.add_on == CommandHost::kMember) return;
  }
  if (!change.attempt) {
    if (world.now() >= change.next_attempt_at) attempt_change(world, change);
    return;
  }
  std::optional<MemberAnswer> answer = outcome_of_attempt(world, *change.attempt);
  if (!answer) return;
  const Time attempted_at = std::exchange(change.attempt, std::nullopt)->began_at;
  if (answer->facts) change.has_succeeded = true, change.ended_at = answer->at;
  else note_failure(world, change, attempted_at, std::move(answer->error));
  if (!change.adds) return;
  start_new_member(world, change.member);
  if (change.has_succeeded) world.membership().admit(change.member);
}

/// Changes begin in their order, and two of the same server never overlap.
std::optional<Duration> advance_changes(World& world, UnderWay& fault) {
  ClusterRecord& record = journal_of(world).cluster;
  std::set<NodeId> changing;
  for (MemberChange& change : record.changes) {
    if (change.is_over()) continue;
    if (changing.size() == record.changes_at_once || !changing.insert(change.member).second) break;
    if (change.record == fault.record) advance_change(world, change);
  }
  const auto is_left = [&](const MemberChange& c) {
    return c.record == fault.record && !c.is_over();
  };
  return std::ranges::any_of(record.changes, is_left) ? std::optional(50_ms) : std::nullopt;
}

void abandon_changes(World& world, const UnderWay& fault) {
  for (MemberChange& change : journal_of(world).cluster.changes)
    change.is_abandoned |= change.record == fault.record && !change.has_succeeded;
}

/// For the others, a frozen machine is a lost one. Unlike that, it can return without any harm.
void begin_take_away(World& world, Firing& firing) {
  faults::kPause.begin(world, firing);
  for (const NodeId n : firing.record.on) world.membership().exclude(n);
}

void end_take_away(World& world, const UnderWay& fault) {
  faults::kPause.end(world, fault);
  for (const UnderWay::Hit& hit : fault.hits) world.membership().admit(hit.node);
}

constexpr std::string_view kMembershipNemesis = "Jepsen, nemesis membership";

}  // namespace

constinit const FaultInfo kAddMember = {
    .name = "add_member",
    .about =
        "A real server starts with an empty disk, and `with.add_member` adds it to the cluster. "
        "Clients, selectors and the audit then treat it as a member.",
    .source = kMembershipNemesis,
    .fields = kAddMemberFields,
    .begin = begin_change,
    .end = abandon_changes,
    .move = advance_changes,
    .needs_servers = true,
    .ends_itself = true,
};

constinit const FaultInfo kRemoveMember = {
    .name = "remove_member",
    .about =
        "`with.remove_member` removes a real server from the cluster. It keeps running, but "
        "clients, selectors and the audit ignore it.",
    .source = kMembershipNemesis,
    .fields = kRemoveMemberFields,
    .begin = begin_change,
    .end = abandon_changes,
    .move = advance_changes,
    .needs_servers = true,
    .ends_itself = true,
};

constinit const FaultInfo kTakeAway = {
    .name = "take_away",
    .about = "The audit freezes healthy members, so that the quorum needs all the others.",
    .source = "Schlichting, Schneider 1983, Fail-Stop Processors",
    .fields = kTakeAwayFields,
    .begin = begin_take_away,
    .end = end_take_away,
    .needs_servers = true,
    .is_implicit = true,
};

}  // namespace seedbed::servers
