#include "sim/explore/exhaust/independence.h"

#include <vector>

#include "sim/explore/copies.h"
#include "sim/run/replays.h"
#include "sim/run/run.h"

namespace seedbed::exhaustive {

namespace {

/// A run that takes random steps, with no more timeouts and crashes than the bounds allow.
class RandomWalk {
 public:
  RandomWalk(const std::shared_ptr<const Scenario>& scenario, std::uint64_t seed)
      : run_(scenario),
        rng_(hash_of(hash_text("copy test"), seed)),
        timeouts_(scenario->exhaust.timeouts),
        crashes_(scenario->exhaust.crashes) {
    run_.finish_instant();
  }

  void advance(std::uint64_t steps) {
    for (; steps > 0 && !run_.over(); --steps) {
      const std::vector<Option> all = options();
      if (all.empty()) return;
      const Option& chosen = all[rng_.below(all.size())];
      timeouts_ -= chosen.is_timeout ? 1 : 0;
      crashes_ -= chosen.choice.action == Stepper::Action::kCrash ? 1 : 0;
      run_.take(chosen.choice);
    }
  }
  void check_replays() const { seedbed::detail::check_replays(run_.world()); }
  std::uint64_t hash() const { return snapshot_hash(run_.world()); }

 private:
  struct Option {
    Stepper::Choice choice;
    bool is_timeout = false;
  };

  std::vector<Option> options() const {
    using enum Stepper::Action;
    const World& world = run_.world();
    std::vector<Option> all;
    for (const Stepper::Waiting& waiting : Stepper::waiting(world)) {
      const Event& event = waiting.event;
      const bool is_timer = event.kind() == Event::Kind::kTimer;
      const bool is_timeout = is_timer && !is_next_operation(world, event);
      if (is_final_read(world, event) || (is_timeout && timeouts_ == 0)) continue;
      const auto action = is_timer ? kFire : event.kind() == Event::Kind::kSync ? kSync : kDeliver;
      all.push_back({{action, event.node, waiting.place}, is_timeout});
    }
    for (NodeId n{1}; crashes_ > 0 && n.value <= world.servers(); ++n.value) {
      if (world.is_up(n)) all.push_back({{kCrash, n}});
    }
    return all;
  }

  Run run_;
  Rng rng_;
  int timeouts_;
  int crashes_;
};

bool is_copy_independent(const std::shared_ptr<const Scenario>& scenario, std::uint64_t seed,
                         std::uint64_t copied_after) {
  constexpr std::uint64_t kStepsOfCopy = 40;
  RandomWalk never_copied(scenario, seed);
  never_copied.advance(copied_after + kStepsOfCopy);
  never_copied.check_replays();
  const std::uint64_t expected = never_copied.hash();

  RandomWalk original(scenario, seed);
  original.advance(copied_after);
  const std::uint64_t before = original.hash();
  RandomWalk copy = original;
  copy.advance(kStepsOfCopy);
  copy.check_replays();
  original.check_replays();
  if (copy.hash() != expected || original.hash() != before) return false;
  original.advance(kStepsOfCopy);
  return original.hash() == expected;
}

}  // namespace

void require_independent_copies(const std::shared_ptr<const Scenario>& scenario) {
  constexpr std::uint64_t kWalks = 32;
  for (std::uint64_t walk = 0; walk < kWalks; ++walk) {
    if (is_copy_independent(scenario, walk, walk / 2)) continue;
    throw CannotRun(
        "exhaust cannot explore this protocol, because a copy of a run shares state with the "
        "original.\n"
        "A process probably changes something through a std::shared_ptr, another pointer or a "
        "static variable. Hold that state by value, or give the process a copy constructor that "
        "copies it.");
  }
}

}  // namespace seedbed::exhaustive
