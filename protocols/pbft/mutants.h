// PBFT with one rule broken: a name, the rule, and the check that must notice (protocol.cpp). And
// what a traitor says.
#pragma once

#include "protocols/pbft/replica.h"

namespace seedbed::pbft {

/// Half of the replicas are a quorum: two of those may have only a traitor in common.
struct HalfIsEnough : Mutant<HalfIsEnough, Replica> {
  std::size_t quorum_of(std::uint32_t replicas) const override { return replicas / 2; }
};

/// A request is executed when this replica has prepared it, whatever the others know.
struct ExecutesWhenPrepared : Mutant<ExecutesWhenPrepared, Replica> {
  bool may_execute(bool prepared, bool) const override { return prepared; }
};

/// A new view begins with what its primary knows.
struct StartsAlone : Mutant<StartsAlone, Replica> {
  bool has_heard_enough(std::size_t) const override { return true; }
};

/// What the primary proposes was asked for.
struct TrustsThePrimary : Mutant<TrustsThePrimary, Replica> {
  bool is_genuine(const PrePrepare&) const override { return true; }
};

/// After a crash it starts as if its disk were empty.
struct ForgetsItsPromises : Mutant<ForgetsItsPromises, Replica> {
  void start(Context& ctx, const Recovered&) override { Replica::start(ctx, Recovered(nullptr)); }
};

/// It never sends proofs to a replica that is behind.
struct IgnoresLaggards : Mutant<IgnoresLaggards, Replica> {
  using Replica::on;
  void on(Context&, const Envelope&, const Behind&) override {}
};

/// No mutant, but a traitor: it tells clients what is not so, and as primary proposes in a client's
/// name what that never asked for.
struct Liar : Mutant<Liar, Replica> {
  kv::Reply answer(Context&, const kv::Reply& reply) const override {
    kv::Reply lie = reply;
    lie.value = reply.value == kv::kNil ? 1 : reply.value + 1;  // so that two say the same
    return lie;
  }
  Signed<kv::Request> proposed(Context& ctx, const Signed<kv::Request>& asked) const override {
    if (ctx.rng().below(2) == 0) return asked;
    kv::Request forged = *asked;
    forged.command = {kv::Function::kWrite, forged.command.key, 666};
    return {ctx, forged};
  }
};

}  // namespace seedbed::pbft
