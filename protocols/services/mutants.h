// An instance with one rule broken: a name, the rule, and the check that must notice
// (protocol.cpp).
#pragma once

#include <optional>

#include "protocols/services/instance.h"
#include "sim/traffic/fixed_window.h"

namespace seedbed::services {

/// Gives up a call, and keeps its connection: the next call there is given the answer to this one.
struct KeepsCancelledConnections : Mutant<KeepsCancelledConnections, Instance> {
  std::optional<std::uint64_t> attempt_of(NodeId from, const Answer& m) override {
    std::optional<std::uint64_t> oldest = Instance::attempt_of(from, m);
    attempts_.each([&](std::uint64_t number, const Attempt& attempt) {
      if (!oldest && attempt.node == from) oldest = number;
    });
    return oldest;
  }
};

/// Repeats a write of which it does not know what it did.
struct RetriesWrites : Mutant<RetriesWrites, Instance> {
  bool may_repeat(bool, Outcome) const override { return true; }
};

/// Works through its queue, whoever has stopped waiting.
struct ForgetsDeadlines : Mutant<ForgetsDeadlines, Instance> {
  bool is_worth_it(Time, Time) const override { return true; }
};

/// Looks at a client's first token only, and lets it in for ever.
struct RemembersTokens : Mutant<RemembersTokens, Instance> {
  bool may_ask(const Call& m, Time wall) override {
    bool& known = known_[m.request.client.value];
    return known = known || Instance::may_ask(m, wall);
  }

 private:
  FlatMap<std::uint32_t, bool> known_;
};

/// Counts by the second: twice the limit passes around the turn of one.
struct CountsByTheWindow : Mutant<CountsByTheWindow, Instance> {
  bool lets_in(NodeId caller, Time now) override {
    auto& window = windows_[caller.value];
    if (!window)
      window.emplace(traffic::RateLimit{parameters().limit.millihertz, parameters().burst});
    return window->take(now);
  }

 private:
  FlatMap<std::uint32_t, std::optional<traffic::FixedWindow>> windows_;
};

/// After its pause the breaker lets everybody through to see whether the service is back.
struct HalfOpensForAll : Mutant<HalfOpensForAll, Instance> {
  bool lets_through(Callee& callee, Time now) const override {
    return callee.breaker.allows(now) ||
           callee.breaker.state() == traffic::Breaker::State::kHalfOpen;
  }
};

/// Takes a slot of the pool before it asks the breaker, and keeps it if the breaker is open.
struct LeaksPool : Mutant<LeaksPool, Instance> {
  bool lets_through(Callee& callee, Time now) const override {
    if (callee.breaker.allows(now)) return true;
    ++callee.under_way;
    return false;
  }
};

/// All calls share one pool, so a slow service takes it all.
struct OnePoolForAll : Mutant<OnePoolForAll, Instance> {
  bool has_room(const Callee&) const override {
    return calls_under_way() < parameters().pool * callees().size();
  }
};

/// Leaves out whoever fails, however few are left.
struct EjectsEverybody : Mutant<EjectsEverybody, Instance> {
  traffic::Ejection::Settings ejection() const override {
    return {.share = Probability::percent(100)};
  }
};

/// Stops instances as soon as there is less to do.
struct ScalesDownAtOnce : Mutant<ScalesDownAtOnce, Instance> {
  std::uint32_t settle(traffic::Stabilizer&, Time, std::uint32_t,
                       std::uint32_t wanted) const override {
    return wanted;
  }
};

}  // namespace seedbed::services
