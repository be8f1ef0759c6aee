// A replicated store with one rule broken: a name, the rule, and the check that must notice
// (protocol.cpp).
#pragma once

#include "protocols/replication/chain.h"
#include "protocols/replication/server.h"

namespace seedbed::replication {

/// Acknowledges what only the leader has.
struct AnswersFirst : Mutant<AnswersFirst, Server> {
  std::uint32_t followers_to_wait_for() const override { return 0; }
};

/// The monitor names a leader as soon as anybody answers.
struct PromotesTheFirst : Mutant<PromotesTheFirst, Server> {
  std::uint32_t servers_to_hear() const override { return 1; }
};

/// Of those that answer, the one that has least leads.
struct PromotesTheShortest : Mutant<PromotesTheShortest, Server> {
  bool is_better(const Position& a, const Position& b) const override { return a < b; }
};

/// A server that the leader did not wait for may lead next.
struct PromotesTheExcused : Mutant<PromotesTheExcused, Server> {
  bool counts(NodeId) const override { return true; }
};

/// A leader that comes back keeps what nobody else has.
struct KeepsItsTail : Mutant<KeepsItsTail, Server> {
  bool gives_up_its_own(Index) const override { return false; }
};

/// Takes entries from a leader that has been replaced.
struct FollowsOldLeaders : Mutant<FollowsOldLeaders, Server> {
  bool follows(Epoch) const override { return true; }
};

/// Answers reads without asking whether it still leads.
struct ReadsAlone : Mutant<ReadsAlone, Server> {
  bool asks_whether_it_leads() const override { return false; }
};

/// Passes on to a new successor what is new only.
struct ForgetsWhatItSent : Mutant<ForgetsWhatItSent, ChainServer> {
  bool keeps_what_it_sent() const override { return false; }
};

/// Answers reads though it may have been taken out of the chain.
struct StaysTheTail : Mutant<StaysTheTail, ChainServer> {
  bool asks_whether_it_is_tail() const override { return false; }
};

/// Only the tail commits, so the other servers of a chain never apply a write.
struct IgnoresAcks : Mutant<IgnoresAcks, ChainServer> {
  using ChainServer::on;
  void on(Context&, const Envelope&, const Ack&) override {}
};

/// Sends followers what is new only.
struct LeavesWhoLags : Mutant<LeavesWhoLags, Server> {
  bool helps_who_lags() const override { return false; }
};

}  // namespace seedbed::replication
