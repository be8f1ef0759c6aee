// Chooses how long the tactics wait, and for which cues.
#pragma once

#include "sim/run/adversary/cues.h"
#include "sim/run/adversary/random.h"
#include "sim/run/adversary/strategy.h"
#include "sim/run/adversary/wait.h"

namespace seedbed::adversary {

/// A short-lived view of a run, for one decision.
class Pacing {
 public:
  /// A round is about the time that the servers take to replace a leader.
  Pacing(const World& world, const CueDetector& detector, const RunWeights& weights, Duration round,
         Random& random)
      : world_(world), detector_(detector), weights_(weights), round_(round), random_(random) {}

  /// The wait before a move. `damaged` is the server whose disk was damaged, if there is one.
  Wait until_start(const Tactic& tactic, NodeId damaged);
  /// The wait for the first message that a hold or a replay catches.
  Wait until_caught() const { return {.deadline = world_.now() + max_wait() * 2}; }
  /// The wait for the end of a move against `subject`, which began at the cue `cause`.
  Wait until_end(const Tactic& tactic, NodeId subject, Cue cause);

 private:
  Wait until_damage(const Tactic& tactic, NodeId damaged);
  Wait until_delivery(const Tactic& tactic, NodeId subject);
  Wait until_cue(const Tactic& tactic, Cue cue, int times);
  Wait delayed(Wait wait, std::uint32_t percent);
  Wait within(Duration least, Duration most);
  int once_or_twice() { return random_.among({1, 1, 1, 1, 1, 2}); }
  Duration max_wait() const { return round_ * weights_.max_wait_rounds; }

  const World& world_;
  const CueDetector& detector_;
  const RunWeights& weights_;
  Duration round_;
  Random& random_;
};

}  // namespace seedbed::adversary
