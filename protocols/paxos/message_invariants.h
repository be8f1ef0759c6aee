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

/// An acceptor responds only within its promises, a learner learns only what the leader reports,
/// and a leader sends each proposal to all members ("Paxos Made Simple", sections 2.2 and 2.3).
class RequestsAreServed {
 public:
  static constexpr std::string_view kName = "requests_are_served";
  static constexpr std::string_view kVacuousIf = "no replica received a request";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Replica>& servers, NodeId n, const Replica& r, Report& report);

 private:
  struct Before {
    bool votes = false;
    Ballot promised;
    Slot chosen = 0;
    Slot last = 0;
  };
  static void check(const Observed& event, const Before& before, const Prepare& m);
  static void check(const Observed& event, const Before& before, const Accept& m);

  PerNode<Before> before_;
};

/// A proposer leads, proposes and decides only if the replies to its current ballot allow it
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
