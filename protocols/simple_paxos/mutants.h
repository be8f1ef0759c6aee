// Single-decree Paxos with one rule broken: a name, the rule, and the check that must notice
// (protocol.cpp).
#pragma once

#include "protocols/simple_paxos/server.h"

namespace seedbed::simple_paxos {

/// Answers without writing to stable storage, and knows nothing after a crash.
struct ForgetsPromise : Mutant<ForgetsPromise, Server> {
  void record(Context&) override {}
};

/// Accepts whatever it is asked to.
struct AcceptsAnything : Mutant<AcceptsAnything, Server> {
  bool may_accept(const Proposal&) const override { return true; }
};

/// Proposes its own value, whatever the acceptors have accepted.
struct IgnoresAccepted : Mutant<IgnoresAccepted, Server> {
  NodeId value_to_propose() const override { return self(); }
};

/// Takes over the value that the last promise reports, whatever number it was accepted with.
struct LastReported : Mutant<LastReported, Server> {
  bool outranks(const Proposal& a, const Proposal&) const override { return a.number != 0; }
};

/// Takes "nothing was accepted" for a proposal, and proposes the value of that: none.
struct ProposesNothing : Mutant<ProposesNothing, Server> {
  NodeId value_to_propose() const override { return reported().value; }
};

/// Takes half of the acceptors for a majority.
struct HalfIsEnough : Mutant<HalfIsEnough, Server> {
  bool is_majority(ServerSet acceptors) const override {
    return acceptors.size() * 2 >= processes();
  }
};

/// Issues one proposal, and waits for ever.
struct TriesOnce : Mutant<TriesOnce, Server> {
  bool tries_again() const override { return false; }
};

}  // namespace seedbed::simple_paxos
