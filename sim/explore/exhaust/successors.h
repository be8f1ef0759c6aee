// The steps that the bounds allow from a state.
//
// A step is one event at one node, with the fate of each sync that it starts: the sync completes at
// once, the node crashes first, or the sync is slow and completes in a later step.
//
//   Successors successors(model, bounds, [&] { return path_to_state; });
//   successors.each(state, [&](const Successor& next) { ... });
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

#include "sim/explore/exhaust/model.h"

namespace seedbed::exhaustive {

struct Successor {
  const State& state;
  std::span<const Move> moves;
  /// The step neither changed the invariants or the history, nor let them inspect another node. Two
  /// such steps at different nodes commute.
  bool is_silent = false;
};

/// Thrown with all moves from the booted run to a violation.
struct ViolatingPath {
  std::vector<Move> moves;
};

class Successors {
 public:
  using Visit = std::function<void(const Successor&)>;

  /// `path` leads to the state that is being expanded.
  Successors(Model& model, const ExhaustBounds& bounds, PathSource path);
  Successors(const Successors&) = delete;
  Successors& operator=(const Successors&) = delete;

  /// Visits the states in which the syncs that the boots started have met their fate.
  void each_initial(const Visit& visit);
  /// Visits the successors by rising node id.
  void each(const State& state, const Visit& visit);
  /// Evaluates the invariants of the end, if the successor that is being visited is at rest.
  void check_rest(const State& state);

 private:
  using NodeMask = std::uint32_t;

  void deliveries(const State& state, NodeId n, NodeMask slow);
  void take(const State& from, Move move, NodeMask slow, bool is_silent);
  void finish_step(const State& state, NodeMask slow, bool is_silent);
  void add_message(State& state, Id message) const;
  static bool spend(Allowance& left, Move move, bool is_operation);

  Model& model_;
  const ExhaustBounds& bounds_;
  PathSource path_;  // It includes `moves_`.
  bool skips_idle_deliveries_;
  const Visit* visit_ = nullptr;
  std::vector<Move> moves_;  // Of the step so far.
};

}  // namespace seedbed::exhaustive
