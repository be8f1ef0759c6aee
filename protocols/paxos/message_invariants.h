// Rules about messages: a replica reports its state accurately, responds to requests, and as a
// proposer acts on exactly the replies that it has received.
#pragma once

#include <map>
#include <string_view>

#include "protocols/paxos/state_invariants.h"

namespace seedbed::paxos {

/// Each message reports the state of its sender.
class MessagesAreTrue {
 public:
  static constexpr std::string_view kName = "messages_are_true";
  static constexpr std::string_view kVacuousIf = "no replica sent a message to another";
  static constexpr bool kSeesMessages = true;
  static void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);

 private:
  static void check(const Observed& event, const Promise& m);
  static void check(const Observed& event, const Accepted& m);
};

/// Each message, timer and administrative request has the effect that the protocol gives it.
class RequestsAreServed {
 public:
  static constexpr std::string_view kName = "requests_are_served";
  static constexpr std::string_view kVacuousIf = "no replica received a request";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);

 private:
  struct Before {
    Role role = Role::kLearner;
    Ballot promised;
    Slot chosen = 0;
    Slot last = 0;
    Slot waiting = 0;  // The first slot that a client waits for, or 0.
    TimerId election_timer;
    std::uint64_t refused_round = 0;  // The highest round in a Nack.
    ServerSet greeted;
  };
  static void dispatch(const Observed& event, Before& before);
  static void check(const Observed& event, const Before& before, const Prepare& m);
  static void check(const Observed& event, const Before& before, const Accept& m);
  static void check(const Observed& event, const Before& before, const Chosen& m);
  static void check(const Observed& event, const Before& before, const Snapshot& m);
  static void check(const Observed& event, const Before& before, const kv::Request& m);
  static void check(const Observed& event, const Before& before, const ChangeMembers& m);
  static void check(const Observed& event, Before& before, const Nack& m);
  static void check(const Observed& event, Before& before, const HelloReply& m);
  static void check_learn(const Observed& event, Slot first);
  static void check_election(const Observed& event, const Before& before);
  static void check_heartbeat(const Observed& event);
  static void check_new_proposals(const Observed& event);
  static void check_waiting_client(const Observed& event, const Before& before);

  PerNode<Before> before_;
};

/// A proposer leads, proposes and decides if and only if the replies to its current ballot allow it
/// ("Paxos Made Simple", sections 2.2 and 3). The invariant keeps its own count of those replies.
class ProposerFollowsReplies {
 public:
  static constexpr std::string_view kName = "proposer_follows_replies";
  static constexpr std::string_view kVacuousIf = "no replica started an election";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);

 private:
  struct Attempt {
    Ballot ballot;
    std::size_t queued = 0;  // Requests that wait for room in the window.
    bool leads = false;
    ServerSet promises;
    Slot told_chosen = 0;               // The highest slot that a promise reported as chosen.
    std::map<Slot, Proposal> reported;  // The highest ballot that was reported for each slot.
    SlotWindow<ServerSet> accepted_by{0};
    Slot synced = 0;  // Its own acceptances are durable up to this slot.
    Slot chosen = 0;
    Slot last = 0;

    void weigh(const Proposal& proposal);
    bool has_promises_for(const Replica& r, Slot slot) const;
    bool may_propose(const Replica& r, Slot slot) const;
  };
  static void check_promises(const Observed& event, Attempt& attempt);
  static void check_candidacy(const Observed& event, Attempt& attempt);
  static void check_decisions(const Observed& event, Attempt& attempt);
  static void check_proposals(const Observed& event, Attempt& attempt);

  PerNode<Attempt> attempts_;  // The ballot is {} while the replica is not a proposer.
};

}  // namespace seedbed::paxos
