// A general: Lamport, Shostak and Pease, "The Byzantine Generals Problem" (TOPLAS 1982). In each
// battle one commands and the others are his lieutenants; the command goes round. They meet in
// rounds on their clocks, which must agree, and who is not heard within a round was silent. By word
// of mouth that is the algorithm OM(m), with signatures SM(m). Each rule that correctness rests on
// is a virtual of its own, so that a mutant is a name and one broken rule.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "protocols/byzantine_generals/battle.h"
#include "protocols/byzantine_generals/messages.h"
#include "protocols/byzantine_generals/parameters.h"
#include "sim/base/shared.h"
#include "sim/world/context.h"

namespace seedbed::byzantine_generals {

class General : public Process<General, Told, Shown, NextRound> {
 public:
  void configure(const Parameters& parameters) {
    parameters_ = Shared<const Parameters>::make(parameters);
  }
  void start(Context& ctx, const Recovered&) { wait(ctx); }
  void on(Context& ctx, const Envelope& from, const Told& m);
  void on(Context& ctx, const Envelope& from, const Shown& m);
  virtual void on(Context& ctx, const NextRound&);

  std::string_view role() const override { return commands_ ? "commander" : "lieutenant"; }
  std::uint64_t epoch() const override { return battle_; }

  /// What he did in the last battle that is over, if he was there from its beginning: as he
  /// ordered himself, or as he was told.
  struct Deed {
    Order order;
    NodeId commander;
  };
  const std::optional<Deed>& deed() const { return deed_; }
  /// How many messages he sent in it.
  std::uint64_t sent() const { return sent_before_; }

  void describe(auto& d) const {
    d("battle", battle_)("round", round_)("attacks", deed_ && deed_->order.attack);
  }

 protected:
  // The rules that correctness rests on.

  /// What most say counts, after m + 1 rounds: a traitor could be the last to speak in each of m.
  virtual Judgement judgement(NodeId /*self*/) const { return {.longest = rounds()}; }
  /// All who passed it on have signed this very order.
  virtual bool is_genuine(const Shown& m) const;
  virtual bool has_distinct_signers(const Shown& m) const;
  /// What he tells `to`, of what he knows to be true; none: nothing.
  virtual std::optional<bool> say(Context& /*ctx*/, NodeId /*to*/, bool attack) const {
    return attack;
  }

  std::uint32_t rounds() const { return parameters_->traitors + 1; }
  /// Who commanded first.
  static bool is_signed_by(const Shown& m, NodeId commander) {
    return !m.signatures.empty() && m.signatures.front().by() == commander;
  }

 private:
  friend class Forger;
  friend class OrdersAreGenuine;

  void wait(Context& ctx);
  void command(Context& ctx);
  void pass_on_told(Context& ctx);
  void pass_on_shown(Context& ctx);
  void tell(Context& ctx, NodeId to, Told m);
  void show(Context& ctx, NodeId to, Shown m);
  void obey(Context& ctx);

  Shared<const Parameters> parameters_;
  std::uint64_t battle_ = 0;
  std::uint32_t round_ = 0;  // how many of it are over
  bool takes_part_ = false;  // since its beginning
  NodeId commander_;
  bool commands_ = false;
  Order own_;                // if he commands
  Battle heard_;             // by word of mouth
  std::vector<Shown> seen_;  // orders that differ, as they came first
  std::uint64_t sent_ = 0;
  std::uint64_t sent_before_ = 0;
  std::optional<Deed> deed_;
};

}  // namespace seedbed::byzantine_generals
