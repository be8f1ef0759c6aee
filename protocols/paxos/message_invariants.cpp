#include "protocols/paxos/message_invariants.h"

#include <algorithm>
#include <utility>

namespace seedbed::paxos {

// --- messages_are_true

void MessagesAreTrue::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                            Report& report) {
  const Observed event{servers, n, r, report};
  constexpr std::string_view kTooLong = "sent more than max_entries values in one message";
  for (const Exchange::Sent& sent : servers.exchange().sent) {
    if (const auto* accept = servers.as<Accept>(sent.payload)) {
      event.require(r.is_leader() && accept->ballot == r.ballot() && accept->chosen <= r.chosen(),
                    "sent an Accept that does not match its ballot and log");
      event.require(accept->proposals.size() <= r.parameters().max_entries, kTooLong);
    } else if (const auto* accepted = servers.as<Accepted>(sent.payload)) {
      check(event, *accepted);
    } else if (const auto* prepare = servers.as<Prepare>(sent.payload)) {
      event.require(prepare->ballot == r.ballot() && prepare->first == r.chosen() + 1,
                    "sent a Prepare that does not match its ballot and log");
    } else if (const auto* promise = servers.as<Promise>(sent.payload)) {
      check(event, *promise);
    } else if (const auto* nack = servers.as<Nack>(sent.payload)) {
      event.require(nack->promised == r.promised(),
                    "sent a Nack that does not carry its promised ballot");
    } else if (const auto* learn = servers.as<Learn>(sent.payload)) {
      event.require(learn->first == r.chosen() + 1,
                    "requested a slot other than its first unlearned slot");
    } else if (const auto* chosen = servers.as<Chosen>(sent.payload)) {
      const auto& decrees = chosen->proposals;
      event.require(chosen->chosen == r.chosen() && !decrees.empty() &&
                        decrees[decrees.size() - 1].slot <= r.chosen(),
                    "reported a slot as chosen that it does not know to be chosen");
      event.require(decrees.size() <= r.parameters().max_entries, kTooLong);
    } else if (servers.as<Snapshot>(sent.payload) != nullptr) {
      event.require(!r.has_changed(), "sent a snapshot that omits a membership change");
    } else if (servers.as<Hello>(sent.payload) != nullptr) {
      event.require(!r.has_vote(), "requested a vote that it has already received");
    }
  }
}

void MessagesAreTrue::check(const Observed& event, const Promise& m) {
  const Replica& r = event.process;
  event.require(r.has_vote() && m.ballot == r.promised() && m.chosen == r.chosen(),
                "sent a Promise that does not match its state");
  const auto* prepare = event.handled<Prepare>();
  std::vector<Proposal> accepted;
  for (Slot slot = std::max(prepare != nullptr ? prepare->first : 0, r.chosen() + 1);
       slot <= r.accepted_.last(); ++slot) {
    if (const auto place = r.accepted_.get(slot)) accepted.push_back(r.journal()[place]);
  }
  event.require(m.accepted == accepted, "sent a Promise that misreports its acceptances");
}

void MessagesAreTrue::check(const Observed& event, const Accepted& m) {
  const Replica& r = event.process;
  bool is_true = r.has_vote() && m.ballot == r.promised();
  for (Slot slot = std::max(m.first, r.chosen() + 1); slot <= m.last; ++slot) {
    const std::uint64_t place = r.accepted_.get(slot);
    is_true &= place != 0 && r.journal()[place].ballot == m.ballot;
  }
  event.require(is_true, "reported an acceptance that it has not made, or that breaks its promise");
}

// --- requests_are_served

void RequestsAreServed::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                              Report& report) {
  const Observed event{servers, n, r, report};
  Before& before = before_[n];
  if (event.is_boot()) before = {};
  dispatch(event, before);
  if (r.is_leader() && before.role != Role::kLeader) check_heartbeat(event);
  if (r.is_leader() && r.log().last_index() > before.last) check_new_proposals(event);
  if (before.waiting != 0) check_waiting_client(event, before);
  before = {r.paxos_role(),
            r.promised(),
            r.chosen(),
            r.log().last_index(),
            r.waiting_.empty() ? 0 : r.waiting_.front().slot,
            r.election_timer_,
            before.refused_round,
            before.greeted};
}

void RequestsAreServed::dispatch(const Observed& event, Before& before) {
  const Replica& r = event.process;
  if (const auto* m = event.handled<Accept>()) return check(event, before, *m);
  if (const auto* m = event.handled<kv::Request>()) return check(event, before, *m);
  if (event.handled<HeartbeatTimeout>() != nullptr) return check_heartbeat(event);
  if (event.handled<ElectionTimeout>() != nullptr) return check_election(event, before);
  if (const auto* m = event.handled<Prepare>()) return check(event, before, *m);
  if (const auto* m = event.handled<Nack>()) return check(event, before, *m);
  if (const auto* m = event.handled<Learn>()) return check_learn(event, m->first);
  if (const auto* m = event.handled<Chosen>()) return check(event, before, *m);
  if (const auto* m = event.handled<Snapshot>()) return check(event, before, *m);
  if (const auto* m = event.handled<Checkpoint>()) return check(event, before, m->snapshot);
  if (const auto* m = event.handled<ChangeMembers>()) return check(event, before, *m);
  if (const auto* m = event.handled<HelloReply>()) return check(event, before, *m);
  if (event.handled<Hello>() != nullptr) {
    const ServerSet members = r.members_from_now();
    const bool are_members = members.contains(event.n) && members.contains(event.sender());
    event.require(are_members == (event.reply<HelloReply>() != nullptr),
                  "must answer a Hello if and only if both replicas are members");
  } else if (event.handled<HelloTimeout>() != nullptr && !r.has_vote()) {
    for (const NodeId n : r.others() - before.greeted) {
      event.require(event.sent_to<Hello>(n) != nullptr, "did not repeat an unanswered Hello");
    }
  }
}

void RequestsAreServed::check(const Observed& event, const Before& before, const Prepare& m) {
  const Replica& r = event.process;
  if (!r.has_vote() || !r.members_from_now().contains(event.sender())) {
    event.require(r.promised() == before.promised && event.reply<Promise>() == nullptr,
                  "made a promise although it has no vote or the candidate is not a member");
    check_learn(event, m.first);
  } else if (m.ballot < before.promised) {
    event.require(event.reply<Nack>() != nullptr,
                  "did not reject a Prepare below its promised ballot");
  } else {
    event.require(event.reply<Promise>() != nullptr, "did not answer a valid Prepare");
    event.require(r.election_timer_ != before.election_timer,
                  "did not restart its election timer after a promise");
  }
}

void RequestsAreServed::check(const Observed& event, const Before& before, const Accept& m) {
  const Replica& r = event.process;
  if (m.chosen < before.chosen && !r.members_from_now().contains(event.sender())) {
    return event.require(event.reply<Learn>() != nullptr, "followed a leader that was removed");
  }
  const bool votes = before.role != Role::kLearner;
  if (votes && m.ballot < before.promised) {
    return event.require(event.reply<Nack>() != nullptr,
                         "did not reject an Accept below its promised ballot");
  }
  event.require(r.leader_ == event.sender() && (!votes || r.promised() == m.ballot) &&
                    (!votes || r.election_timer_ != before.election_timer),
                "did not follow the sender of a valid Accept");
  if (votes && !m.proposals.empty()) {
    const auto* reply = event.reply<Accepted>();
    event.require(reply != nullptr && reply->first == m.proposals[0].slot &&
                      reply->last == m.proposals[m.proposals.size() - 1].slot,
                  "did not acknowledge exactly the proposals of a valid Accept");
  }
  const bool lags = r.chosen() < m.chosen;
  const std::uint64_t next = r.accepted_.get(r.chosen() + 1);
  event.require(!lags || next == 0 || r.journal()[next].ballot != m.ballot,
                "did not learn a chosen value that it has accepted from the current leader");
  for (Slot slot = before.chosen + 1; slot <= r.chosen(); ++slot) {
    event.require(slot <= m.chosen && r.log()[slot].ballot == m.ballot,
                  "learned a value that the leader did not report as chosen");
  }
  event.require((lags && m.proposals.empty()) == (event.reply<Learn>() != nullptr),
                "must request chosen values if and only if a heartbeat shows that it lags behind");
}

void RequestsAreServed::check_learn(const Observed& event, Slot first) {
  const Replica& r = event.process;
  const auto* decrees = event.reply<Chosen>();
  const auto* checkpoint = event.reply<Checkpoint>();
  const Snapshot* snapshot = checkpoint ? &checkpoint->snapshot : event.reply<Snapshot>();
  const bool has_told = decrees != nullptr
                            ? !decrees->proposals.empty() && decrees->proposals[0].slot == first
                            : snapshot != nullptr && snapshot->slot >= first;
  event.require(has_told || first > r.chosen(),
                "did not send the chosen values that a replica lacks");
  event.require(
      (first > r.chosen() + 1) == (event.reply<Learn>() != nullptr),
      "must request chosen values if and only if the other replica has learned more slots");
  event.require(first <= r.chosen() + 1 || !r.is_leader(),
                "remained leader although another replica has learned more slots");
}

void RequestsAreServed::check(const Observed& event, const Before& before, const Chosen& m) {
  const Replica& r = event.process;
  const bool fits = before.role != Role::kLeader && m.proposals[0].slot <= before.chosen + 1;
  const Slot end = fits ? m.proposals[m.proposals.size() - 1].slot : 0;
  event.require(r.chosen() == std::max(before.chosen, end),
                "did not learn exactly the values that extend its log");
  const bool goes_on = r.chosen() > before.chosen && r.chosen() < m.chosen;
  event.require(goes_on == (event.reply<Learn>() != nullptr),
                "must request more values if and only if it has advanced and still lags behind");
}

void RequestsAreServed::check(const Observed& event, const Before& before, const Snapshot& m) {
  const bool is_news = before.role != Role::kLeader && m.slot > before.chosen;
  event.require(event.process.chosen() == (is_news ? m.slot : before.chosen) &&
                    is_news == (event.reply<Learn>() != nullptr),
                "must install a snapshot and request later values if and only if the snapshot is "
                "ahead of its log");
}

void RequestsAreServed::check(const Observed& event, Before& before, const Nack& m) {
  const Replica& r = event.process;
  before.refused_round = std::max(before.refused_round, m.promised.round);
  const bool competed = before.role == Role::kLeader || before.role == Role::kCandidate;
  const bool has_lost = competed && m.promised > r.ballot();
  event.require(has_lost
                    ? r.paxos_role() == Role::kFollower
                    : r.paxos_role() == before.role && r.election_timer_ == before.election_timer,
                "must step down if and only if a Nack names a ballot above its own");
}

void RequestsAreServed::check(const Observed& event, Before& before, const HelloReply&) {
  const Replica& r = event.process;
  if (before.role != Role::kLearner || !r.has_begun()) return;
  before.greeted.insert(event.sender());
  const std::size_t greetings = (before.greeted & r.others()).size();
  const std::size_t others = r.others().size();
  event.require(
      r.has_vote() == (greetings == others || (r.has_changed() && greetings * 2 > others)),
      "must start voting if and only if enough replicas have recorded its disk ID");
}

void RequestsAreServed::check_election(const Observed& event, const Before& before) {
  const Replica& r = event.process;
  const bool is_member = r.members_from_now().contains(event.n);
  if (!is_member || before.role == Role::kLearner || before.role == Role::kLeader) {
    return event.require(r.promised() == before.promised,
                         "started an election although it is not eligible");
  }
  event.require(r.ballot().round > std::max(before.promised.round, before.refused_round),
                "did not begin an election with a ballot above all that it has seen");
  for (const NodeId n : r.others()) {
    event.require(event.sent_to<Prepare>(n) != nullptr, "did not ask every member for a promise");
  }
}

void RequestsAreServed::check_heartbeat(const Observed& event) {
  const Replica& r = event.process;
  const bool needs_promises = r.has_changed() && !r.has_phase1_quorum();
  for (const NodeId n : r.others()) {
    const auto* accept = event.sent_to<Accept>(n);
    event.require(accept != nullptr, "did not send a heartbeat to every member");
    event.require(accept == nullptr || accept->proposals.empty() ||
                      !r.accepted_by_.get(accept->proposals[0].slot).contains(n),
                  "retransmitted a proposal that the member has acknowledged");
    event.require(!needs_promises || r.promises().contains(n) || event.sent_to<Prepare>(n),
                  "did not ask a new member for its promise");
  }
  const bool is_changing = r.configurations().back().first > r.chosen() + 1;
  event.require(!is_changing || r.log().last_index() > r.chosen() || !r.may_take_requests(),
                "is idle although a membership change has not taken effect");
}

void RequestsAreServed::check(const Observed& event, const Before& before, const kv::Request& m) {
  const Replica& r = event.process;
  const auto* reply = event.reply<kv::Reply>();
  const std::optional<kv::Reply> known = r.is_leader() ? r.store_.answer_to(m) : std::nullopt;
  if (known)
    return event.require(reply && *reply == *known,
                         "did not resend the cached response to a duplicate request");
  const bool has_proposed = r.log().last_index() != before.last;
  const auto is_earlier_copy = [&](const Replica::Waiting& w) {
    return w.slot <= before.last && r.log()[w.slot].decree.request.id == m.id;
  };
  if (r.waiting_.contains(is_earlier_copy)) {
    return event.require(!has_proposed && reply == nullptr,
                         "did not ignore a retry of a request that is in progress");
  }
  if (!has_proposed) {
    const bool has_room = r.is_leader() && r.may_take_requests() && !r.is_backlogged(event.now());
    const bool is_queued = r.queued_.contains([&](const auto& q) { return q.request == m; });
    const bool is_redirected = reply && reply->outcome == kv::Outcome::kRedirected;
    return event.require((is_queued || is_redirected) && !has_room,
                         "neither proposed a request nor had a reason to redirect it");
  }
  event.require(r.log().back().decree == Decree{DecreeKind::kCommand, m} && !r.waiting_.empty(),
                "proposed a value other than the request, or forgot its client");
}

/// A fault point may leave a client's request to the heartbeats.
void RequestsAreServed::check_new_proposals(const Observed& event) {
  if (event.handled<kv::Request>() && event.world().config().fault_points.chance) return;
  for (const NodeId n : event.process.others()) {
    event.require(event.sent_to<Accept>(n) != nullptr, "did not send a proposal to every member");
  }
}

void RequestsAreServed::check_waiting_client(const Observed& event, const Before& before) {
  const Replica& r = event.process;
  const bool is_executed = before.waiting <= r.chosen();
  // The store has no answer for a request that its client has given up.
  const bool owes_reply = is_executed
                              ? before.waiting >= r.log().first_index() &&
                                    r.store_.answer_to(r.log()[before.waiting].decree.request)
                              : !r.is_leader();
  if (!owes_reply) return;
  const auto is_reply = [&](const Exchange::Sent& sent) {
    return event.servers.as<kv::Reply>(sent.payload) != nullptr;
  };
  event.require(std::ranges::any_of(event.servers.exchange().sent, is_reply),
                "left a client waiting for a slot that it has executed or abandoned");
}

void RequestsAreServed::check(const Observed& event, const Before& before, const ChangeMembers& m) {
  const Replica& r = event.process;
  const auto [first, members] = r.configurations().back();
  const ServerSet named(m.members);
  const ServerSet wanted = m.kind == ChangeKind::kAdd      ? members | named
                           : m.kind == ChangeKind::kRemove ? members - named
                                                           : named;
  bool is_allowed = r.is_leader() && r.parameters().alpha > 0 && first <= r.chosen() + 1 &&
                    wanted != members && !wanted.empty();
  for (Slot slot = r.chosen() + 1; slot <= before.last; ++slot) {
    is_allowed &= r.log()[slot].decree.kind != DecreeKind::kMembers;
  }
  if (r.log().last_index() == before.last) {
    return event.require(!is_allowed || !r.may_take_requests(), "ignored a membership change");
  }
  event.require(is_allowed, "proposed a membership change that is empty or overlaps another");
  event.require(r.log().back().decree == members_decree(wanted),
                "proposed a membership other than the requested one");
}

// --- proposer_follows_replies

void ProposerFollowsReplies::Attempt::weigh(const Proposal& proposal) {
  Proposal& highest = reported[proposal.slot];
  if (proposal.ballot > highest.ballot) highest = proposal;
}

bool ProposerFollowsReplies::Attempt::has_promises_for(const Replica& r, Slot slot) const {
  return (promises & r.members_of(slot)).size() >= r.quorums_of(slot).phase1;
}

bool ProposerFollowsReplies::Attempt::may_propose(const Replica& r, Slot slot) const {
  const Slot alpha = r.parameters().alpha;
  return (alpha == 0 || slot <= r.chosen() + alpha) && has_promises_for(r, slot);
}

void ProposerFollowsReplies::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                                   Report& report) {
  const Observed event{servers, n, r, report};
  Attempt& attempt = attempts_[n];
  if (!r.is_leader() && !r.is_candidate()) {
    if (const auto* m = event.handled<Promise>(); m != nullptr && attempt.leads) {
      event.require(m->chosen > attempt.last, "stepped down because of a promise that was usable");
    }
    attempt.ballot = {};
    attempt.leads = false;
    return;
  }
  if (attempt.ballot != r.ballot()) {
    attempt = {};
    attempt.ballot = r.ballot();
    for (Slot slot = r.chosen() + 1; slot <= r.accepted_.last(); ++slot) {
      if (const auto place = r.accepted_.get(slot)) attempt.weigh(r.journal()[place]);
    }
    event.require(r.reported_.empty(),
                  "retained values that were reported in promises for an earlier ballot");
  }
  check_promises(event, attempt);
  if (!attempt.leads) check_candidacy(event, attempt);
  if (!attempt.leads) return;
  check_decisions(event, attempt);
  check_proposals(event, attempt);
}

/// A leader needs further promises only if the members can change.
void ProposerFollowsReplies::check_promises(const Observed& event, Attempt& attempt) {
  const Replica& r = event.process;
  const auto* own = event.handled<PromiseSynced>();
  if (own != nullptr && own->ballot == attempt.ballot) attempt.promises.insert(event.n);
  const auto* m = event.handled<Promise>();
  if (m != nullptr && m->ballot == attempt.ballot && (!attempt.leads || r.parameters().alpha > 0)) {
    attempt.promises.insert(event.sender());
    for (const Proposal& proposal : m->accepted) attempt.weigh(proposal);
    event.require(!attempt.leads || m->chosen <= attempt.last,
                  "remained leader although a promise reports later slots as chosen");
    if (!attempt.leads && m->chosen > std::max(attempt.told_chosen, r.chosen())) {
      event.require(event.reply<Learn>() != nullptr,
                    "did not request chosen values that a member has learned");
    }
    attempt.told_chosen = std::max(attempt.told_chosen, m->chosen);
  }
  event.require(r.promises() == attempt.promises, "miscounted the promises for its ballot");
}

void ProposerFollowsReplies::check_candidacy(const Observed& event, Attempt& attempt) {
  const Replica& r = event.process;
  bool has_won = r.chosen() >= attempt.told_chosen && attempt.has_promises_for(r, r.chosen() + 1);
  for (const Configuration& c : r.configurations()) {
    has_won &= c.first <= r.chosen() || attempt.has_promises_for(r, c.first);
  }
  event.require(has_won || !r.is_leader(),
                "is the leader without a quorum of promises, or before learning the slots that the "
                "promises report as chosen");
  event.require(!has_won || r.is_leader(), "is not the leader although it has won the election");
  attempt.leads = r.is_leader();
  attempt.accepted_by = SlotWindow<ServerSet>(r.chosen());
  attempt.synced = attempt.chosen = attempt.last = r.chosen();
}

void ProposerFollowsReplies::check_decisions(const Observed& event, Attempt& attempt) {
  const Replica& r = event.process;
  const auto count = [&](NodeId acceptor, Slot first, Slot last) {
    for (Slot slot = std::max(first, attempt.chosen + 1); slot <= last; ++slot) {
      attempt.accepted_by.at(slot).insert(acceptor);
    }
  };
  if (const auto* m = event.handled<Accepted>(); m != nullptr && m->ballot == attempt.ballot) {
    count(event.sender(), m->first, m->last);
  }
  if (const auto* m = event.handled<AcceptSynced>(); m != nullptr && m->ballot == attempt.ballot) {
    count(event.n, std::exchange(attempt.synced, m->last) + 1, m->last);
  }
  const auto has_quorum = [&](Slot slot) {
    return (attempt.accepted_by.get(slot) & r.members_of(slot)).size() >= r.quorums_of(slot).phase2;
  };
  while (attempt.chosen < r.chosen()) {
    event.require(has_quorum(++attempt.chosen), "decided a slot without a quorum of acceptances");
  }
  attempt.accepted_by.drop_up_to(r.chosen());
  const Slot next = r.chosen() + 1;
  event.require(!has_quorum(next), "did not decide a slot that a quorum has accepted");
  event.require(r.accepted_by_.get(next) == attempt.accepted_by.get(next),
                "miscounted the acceptances for its ballot");
}

void ProposerFollowsReplies::check_proposals(const Observed& event, Attempt& attempt) {
  const Replica& r = event.process;
  const Slot last_reported = attempt.reported.empty() ? 0 : attempt.reported.rbegin()->first;
  const bool is_asked = event.handled<kv::Request>() || event.handled<ChangeMembers>() ||
                        r.queued_.size() < attempt.queued;
  attempt.queued = r.queued_.size();
  while (attempt.last < r.log().last_index()) {
    const Slot slot = ++attempt.last;
    event.require(
        attempt.may_propose(r, slot),
        "proposed a value for a slot without knowing the slot's members or holding their promises");
    const Decree& decree = r.log()[slot].decree;
    if (const auto found = attempt.reported.find(slot); found != attempt.reported.end()) {
      event.require(decree == found->second.decree,
                    "did not propose the value with the highest ballot that the promises report");
    } else if (slot < last_reported || !is_asked) {
      event.require(
          decree == Decree{} && slot < std::max(last_reported, r.configurations().back().first),
          "proposed a value that is neither requested nor a necessary no-op");
    }
  }
  event.require(attempt.last >= last_reported || !attempt.may_propose(r, attempt.last + 1),
                "did not re-propose every value that the promises report");
}

}  // namespace seedbed::paxos
