// Generals with one rule broken: a name, the rule, and the check that must notice (protocol.cpp).
#pragma once

#include <vector>

#include "protocols/byzantine_generals/general.h"

namespace seedbed::byzantine_generals {

/// Listens for m rounds instead of m + 1: with one traitor, to the commander alone.
struct OneRoundLess : Mutant<OneRoundLess, General> {
  Judgement judgement(NodeId self) const override {
    Judgement judgement = General::judgement(self);
    --judgement.longest;
    return judgement;
  }
};

/// Who hears nothing takes it for what he likes, and not all like the same.
struct FillsSilence : Mutant<FillsSilence, General> {
  Judgement judgement(NodeId self) const override {
    Judgement judgement = General::judgement(self);
    judgement.silence_means_attack = self.value % 2 == 0;
    return judgement;
  }
};

/// What was said last counts, and not what most say.
struct ObeysTheLast : Mutant<ObeysTheLast, General> {
  static bool last(const std::vector<bool>& said) { return said.back(); }
  Judgement judgement(NodeId self) const override {
    Judgement judgement = General::judgement(self);
    judgement.choose = last;
    return judgement;
  }
};

/// Believes what is written above the signatures, whatever was signed.
struct TrustsUnsigned : Mutant<TrustsUnsigned, General> {
  bool is_genuine(const Shown&) const override { return true; }
};

/// Counts signatures, and not the generals who have signed.
struct CountsASignerTwice : Mutant<CountsASignerTwice, General> {
  bool has_distinct_signers(const Shown&) const override { return true; }
};

/// No mutant, but a traitor: he tells each one something else, or nothing.
struct Liar : Mutant<Liar, General> {
  std::optional<bool> say(Context& ctx, NodeId, bool) const override {
    const std::uint64_t drawn = ctx.rng().below(3);
    return drawn == 2 ? std::nullopt : std::optional(drawn == 1);
  }
};

/// A liar that also invents messages in each round: in another general's name, for another round or
/// battle, or with its own signature in place of those that it lacks.
class Forger : public Mutant<Forger, Liar> {
 public:
  using General::on;
  void on(Context& ctx, const NextRound& next) override {
    General::on(ctx, next);
    for (const NodeId to : ctx.peers()) {
      if (rarely(ctx)) invent(ctx, to);
    }
  }

 private:
  static bool rarely(Context& ctx) { return ctx.rng().below(4) == 0; }
  std::optional<bool> say(Context& ctx, NodeId to, bool attack) const override {
    return battle_ % 3 == 0 ? attack : Liar::say(ctx, to, attack);
  }
  void invent(Context& ctx, NodeId to) const {
    const Order order{battle_ - (rarely(ctx) ? 1 : 0), ctx.rng().below(2) == 0};
    const std::size_t length = 1 + (rarely(ctx) ? ctx.rng().below(rounds()) : round_);
    if (parameters_->is_signed) {
      Shown m = seen_.empty() || rarely(ctx) ? Shown{order, {}} : seen_.back();
      m.signatures.resize(length, {ctx, m.order});
      return ctx.send(to, m);
    }
    Told m{order, {commander_}};
    while (m.by.size() < length) m.by.push_back(ctx.peers()[ctx.rng().below(ctx.peers().size())]);
    if (rarely(ctx)) m.by.back() = ctx.self();
    ctx.send(to, m);
  }
};

}  // namespace seedbed::byzantine_generals
