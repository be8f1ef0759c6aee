#include "protocols/paxos/message_invariants.h"

#include <algorithm>
#include <utility>

namespace seedbed::paxos {

// --- messages_are_true

void MessagesAreTrue::after(const Servers<Replica>& servers, NodeId n, const Replica& r,
                            Report& report) {
  const Observed event{servers, n, r, report};
  for (const Exchange::Sent& sent : servers.exchange().sent) {
    if (const auto* accept = servers.as<Accept>(sent.payload)) {
      event.require(r.is_leader() && accept->ballot == r.ballot() && accept->chosen <= r.chosen(),
                    "sent an Accept that does not match its ballot and log");
    } else if (const auto* accepted = servers.as<Accepted>(sent.payload)) {
      check(event, *accepted);
    } else if (const auto* prepare = servers.as<Prepare>(sent.payload)) {
      event.require(prepare->ballot == r.ballot() && prepare->first == r.chosen() + 1,
                    "sent a Prepare that does not match its ballot and log");
    } else if (const auto* promise = servers.as<Promise>(sent.payload)) {
      check(event, *promise);
    } else if (const auto* chosen = servers.as<Chosen>(sent.payload)) {
      const auto& decrees = chosen->proposals;
      event.require(chosen->chosen == r.chosen() && !decrees.empty() &&
                        decrees[decrees.size() - 1].slot <= r.chosen(),
                    "reported a slot as chosen that it does not know to be chosen");
    } else if (servers.as<Snapshot>(sent.payload) != nullptr) {
      event.require(!r.has_changed(), "sent a snapshot that omits a membership change");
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
  if (const auto* prepare = event.handled<Prepare>()) check(event, before, *prepare);
  if (const auto* accept = event.handled<Accept>()) check(event, before, *accept);
  // A fault point may leave a client's request to the heartbeats.
  const bool may_wait = event.handled<kv::Request>() && event.world().config().fault_points.chance;
  if (r.is_leader() && r.log().last_index() > before.last && !may_wait) {
    for (const NodeId member : r.others()) {
      event.require(event.sent_to<Accept>(member) != nullptr,
                    "did not send a proposal to every member");
    }
  }
  before = {r.has_vote(), r.promised(), r.chosen(), r.log().last_index()};
}

void RequestsAreServed::check(const Observed& event, const Before& before, const Prepare& m) {
  const bool may_promise = before.votes && m.ballot >= before.promised &&
                           event.process.members_from_now().contains(event.sender());
  event.require(may_promise == (event.reply<Promise>() != nullptr),
                "must promise exactly the ballots of members that are not below its last promise");
}

void RequestsAreServed::check(const Observed& event, const Before& before, const Accept& m) {
  const Replica& r = event.process;
  event.require(m.ballot >= before.promised || event.reply<Accepted>() == nullptr,
                "accepted a proposal below its promised ballot");
  for (Slot slot = before.chosen + 1; slot <= r.chosen(); ++slot) {
    event.require(slot <= m.chosen && r.log()[slot].ballot == m.ballot,
                  "learned a value that the leader did not report as chosen");
  }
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
    attempt.told_chosen = std::max(attempt.told_chosen, m->chosen);
  }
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
}

void ProposerFollowsReplies::check_proposals(const Observed& event, Attempt& attempt) {
  const Replica& r = event.process;
  while (attempt.last < r.log().last_index()) {
    const Slot slot = ++attempt.last;
    event.require(
        attempt.may_propose(r, slot),
        "proposed a value for a slot without knowing the slot's members or holding their promises");
    if (const auto found = attempt.reported.find(slot); found != attempt.reported.end()) {
      event.require(r.log()[slot].decree == found->second.decree,
                    "did not propose the value with the highest ballot that the promises report");
    }
  }
}

}  // namespace seedbed::paxos
