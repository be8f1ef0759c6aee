#include "protocols/paxos/state_invariants.h"

#include <algorithm>

#include "sim/world/leader_timeouts.h"

namespace seedbed::paxos {

namespace {

/// What the disk holds of this type; the default if nothing was saved.
template <class S>
const S& saved_or_default(const Recovered& disk) {
  static const S kDefault{};
  const S* saved = disk.saved<S>();
  return saved != nullptr ? *saved : kDefault;
}

}  // namespace

void MemoryMatchesDisk::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                              Report& report) {
  const Observed event{servers, n, r, report};
  check_sender(event);
  chosen_ = std::max(chosen_, r.chosen());
  Verified& verified = verified_[n];
  if (event.is_boot()) {
    const Recovered disk = event.world().durable(n);
    const auto acknowledged = saved_or_default<AcceptorState>(disk).journal_end;
    event.require(!disk.damaged() && r.journal().last_index() >= acknowledged,
                  "started although its disk has lost data");
  }
  verified.is_stale |= event.is_boot() || event.handled<Hello>() != nullptr;
  const Written written{r.promised(), r.journal().last_index(), r.snapshot_slot(), r.has_begun(),
                        r.has_vote()};
  if ((!verified.is_stale && verified.written == written) || !event.world().is_synced(n)) return;
  verified = {written, false};
  check_disk(event);
}

void MemoryMatchesDisk::check_disk(const Observed& event) {
  const Replica& r = event.process;
  const Recovered disk = event.world().durable(event.n);
  if (disk.damaged()) return;
  const auto& state = saved_or_default<AcceptorState>(disk);
  event.require(state.promised == r.promised(),
                "has a promise in memory that differs from its disk");
  const SharedLog<Proposal> journal = disk.log<Proposal>();
  event.require(journal.first_index() == r.journal().first_index() &&
                    journal.last_index() == r.journal().last_index(),
                "has a journal in memory that differs from its disk");
  event.require(state.journal_end == journal.last_index(),
                "has not recorded where its journal ends, so it could not detect a lost tail");
  const auto* checkpoint = disk.saved<Checkpoint>();
  const Snapshot& snapshot = checkpoint ? checkpoint->snapshot : saved_or_default<Snapshot>(disk);
  event.require(snapshot.slot == r.snapshot_slot(),
                "has a snapshot in memory that differs from its disk");
  if (!r.has_begun()) return;
  const auto& id = saved_or_default<DiskId>(disk);
  event.require(id.id == r.disk_.id && id.votes == r.has_vote(),
                "has a disk ID or voting status in memory that differs from its disk");
  const auto& roster = saved_or_default<Roster>(disk).disks;
  for (std::size_t i = 0; i < std::max(roster.size(), r.roster_.disks.size()); ++i) {
    const auto entry = [i](const auto& disks) { return i < disks.size() ? disks[i] : 0; };
    event.require(entry(roster) == entry(r.roster_.disks),
                  "has a list of disk IDs in memory that differs from its disk");
  }
}

/// What a message reports is on the sender's disk by the time that it arrives.
void MemoryMatchesDisk::check_sender(const Observed& event) const {
  const auto require = [&](NodeId sender, auto is_durable, std::string_view problem) {
    const Recovered disk = event.world().durable(sender);
    event.require(is_durable(disk) || disk.damaged(), problem);
  };
  const auto require_promise = [&](NodeId acceptor, Ballot ballot) {
    const auto is_durable = [&](const Recovered& disk) {
      return saved_or_default<AcceptorState>(disk).promised >= ballot;
    };
    require(acceptor, is_durable, "received a ballot that is not on its sender's disk");
  };
  const auto require_acceptance = [&](NodeId acceptor, Ballot ballot, Slot slot) {
    const Replica* r = event.servers[acceptor];
    if (r == nullptr || slot <= std::max(chosen_, r->chosen())) return;
    const auto is_durable = [&](const Recovered& disk) {
      const std::uint64_t place = r->accepted_.get(slot);
      if (place < r->journal().first_index() || r->journal()[place].ballot < ballot) return false;
      return r->journal()[place].ballot > ballot ||
             place <= saved_or_default<AcceptorState>(disk).journal_end;
    };
    require(acceptor, is_durable, "received an acceptance that is not on the acceptor's disk");
  };
  const NodeId sender = event.sender();
  if (const auto* accept = event.handled<Accept>()) {
    require_promise(sender, accept->ballot);
  } else if (const auto* accepted = event.handled<Accepted>()) {
    require_acceptance(sender, accepted->ballot, accepted->last);
  } else if (const auto* synced = event.handled<AcceptSynced>()) {
    require_acceptance(event.n, synced->ballot, synced->last);
  } else if (const auto* prepare = event.handled<Prepare>()) {
    require_promise(sender, prepare->ballot);
  } else if (const auto* promise = event.handled<Promise>()) {
    require_promise(sender, promise->ballot);
  } else if (const auto* greeting = event.handled<HelloReply>()) {
    const auto is_durable = [&](const Recovered& disk) {
      const auto& disks = saved_or_default<Roster>(disk).disks;
      return event.n.value < disks.size() && disks[event.n.value] == greeting->disk;
    };
    require(sender, is_durable,
            "received a HelloReply before its sender had persisted the disk ID");
  }
}

void StateIsConsistent::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                              Report& report) {
  const Observed event{servers, n, r, report};
  Seen& before = seen_[n];
  if (event.is_boot()) before = {};
  check_role(event, before);
  check_journal(event, before);
  check_snapshot(event, before);
  if (event.is_boot() || r.chosen() != before.chosen) {
    execute_new_decrees(r);
    check_state_machine(event, before);
  }
  before = {r.chosen(), r.snapshot_slot(), before.compare_store_at, r.journal().last_index()};
}

void StateIsConsistent::check_role(const Observed& event, const Seen& before) {
  const Replica& r = event.process;
  event.require(!r.is_replaced(), "believes that its disk was replaced");
  if (r.is_leader() || r.is_candidate()) {
    event.require(r.ballot() == r.promised() && r.ballot().node == event.n,
                  "is a leader or candidate with a ballot other than its own last promised ballot");
    event.require(!r.has_changed() || r.members_from_now().contains(event.n),
                  "is a leader or candidate although it has learned of its removal");
  }
  event.require(r.chosen() >= before.chosen, "forgot that a slot is chosen");
}

/// Promises are made from the index, so it must lead to the last acceptance of each open slot.
void StateIsConsistent::check_journal(const Observed& event, const Seen& before) {
  const Replica& r = event.process;
  const SharedLog<Proposal>& journal = r.journal();
  for (auto i = std::max(before.journal_end + 1, journal.first_index()); i <= journal.last_index();
       ++i) {
    const Slot slot = journal[i].slot;
    if (slot <= r.chosen()) continue;
    const std::uint64_t place = r.accepted_.get(slot);
    event.require(place >= i && journal[place].slot == slot, "lost track of an acceptance");
  }
}

void StateIsConsistent::check_snapshot(const Observed& event, const Seen& before) {
  const Replica& r = event.process;
  const Slot snapshot = r.snapshot_slot();
  event.require(r.log().first_index() == snapshot + 1,
                "has a log that does not begin where its snapshot ends");
  if (snapshot == before.snapshot) return;
  event.require(snapshot == r.chosen() && r.snapshot_->records == r.store_.image(),
                "has a snapshot that differs from its store");
  const SharedLog<Proposal>& journal = r.journal();
  for (Slot slot = snapshot + 1; slot <= r.accepted_.last(); ++slot) {
    const std::uint64_t place = r.accepted_.get(slot);
    event.require(place == 0 || place >= journal.first_index(),
                  "compacted an acceptance that its snapshot does not cover");
  }
}

void StateIsConsistent::execute_new_decrees(const Replica& r) {
  if (configurations_.empty()) configurations_ = {r.configurations().front()};
  while (chosen_ < r.chosen() && chosen_ + 1 >= r.log().first_index()) {
    const Decree& decree = r.log()[++chosen_].decree;
    if (decree.kind == DecreeKind::kCommand) store_.apply(decree.request);
    if (decree.kind != DecreeKind::kMembers) continue;
    configurations_.push_back({chosen_ + r.parameters().alpha, members_of(decree)});
  }
}

/// A checkpoint may include changes beyond its own slot, so a replica may know more than is
/// required.
void StateIsConsistent::check_state_machine(const Observed& event, Seen& before) const {
  constexpr Slot kSlotsBetweenComparisons = 64;
  const Replica& r = event.process;
  const auto [own, missing] = std::ranges::mismatch(r.configurations(), configurations_);
  event.require(
      own == r.configurations().end() &&
          (missing == configurations_.end() || missing->first > r.chosen() + r.parameters().alpha),
      "has a membership that does not follow from the chosen values");
  if (r.chosen() != chosen_ || r.chosen() < before.compare_store_at) return;
  before.compare_store_at = r.chosen() + kSlotsBetweenComparisons;
  event.require(r.store_.image() == store_.image(),
                "has a store that does not follow from the chosen values");
}

void CaughtUp::after(const Servers<Replica>& servers, NodeId, const Replica&, Report&) {
  if (servers.handled<kv::Request>() != nullptr) last_request_ = servers.world().now();
}

void CaughtUp::when_settled(const Servers<Replica>& servers, Report& report) const {
  const World& world = servers.world();
  const Replica* leader = nullptr;
  for (const NodeId n : ServerSet::first(servers.count())) {
    const Replica* r = servers[n];
    if (r == nullptr || !r->is_leader()) continue;
    if (leader == nullptr || r->ballot() > leader->ballot()) leader = r;
  }
  if (leader == nullptr) {
    report.examined();
    return report.fail("no leader", {}, "there is no leader, although all faults have ended");
  }
  const Parameters& parameters = leader->parameters();
  const Duration delay = slowest_message(world.config()) + world.config().disk.sync.max;
  if (world.now() - last_request_ < (parameters.heartbeat + delay) * 4) return;
  const Observed at_leader{servers, leader->self(), *leader, report};
  at_leader.require(leader->log().last_index() == leader->chosen(), "still has open slots");
  at_leader.require(leader->configurations().back().first <= leader->chosen() + 1,
                    "has not completed a membership change");
  for (const NodeId n : leader->others()) {
    if (servers[n] != nullptr) check_member({servers, n, *servers[n], report}, *leader);
  }
}

void CaughtUp::check_member(const Observed& member, const Replica& leader) {
  const World& world = member.world();
  const Replica& r = member.process;
  member.require(r.leader_ == leader.self(), "does not follow the leader");
  member.require(r.chosen() == leader.chosen(), "has not learned all chosen values");
  member.require(r.chosen() != leader.chosen() || r.store_.image() == leader.store_.image(),
                 "has a store that differs from the leader's");
  bool can_be_greeted = true;
  for (const NodeId n : r.others()) can_be_greeted &= world.is_up(n);
  member.require(r.has_vote() || r.is_replaced() || !can_be_greeted,
                 "is still not allowed to vote");
}

}  // namespace seedbed::paxos
