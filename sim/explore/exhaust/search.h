// The breadth-first search. It keeps a fingerprint of each state that it has visited and the moves
// that led there; only the states that it has yet to expand are stored whole.
//
//   Search search(model, bounds, limits);
//   const ExhaustEnd end = search.run();       // throws ViolatingPath
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

#include "sim/explore/exhaust/exhaust.h"
#include "sim/explore/exhaust/fingerprint_table.h"
#include "sim/explore/exhaust/successors.h"

namespace seedbed::exhaustive {

class Search {
 public:
  Search(Model& model, const ExhaustBounds& bounds, const ExhaustLimits& limits);

  ExhaustEnd run();
  ExhaustProgress progress() const;
  const Activity& activity() const { return successors_.activity(); }
  bool has_visited(const State& state) const {
    return visited_.find(model_.fingerprint(state)) != nullptr;
  }

 private:
  struct TrailEntry {
    Id parent = kNoId;
    Move move;
  };
  struct Unexpanded {
    State state;
    Id trail = kNoId;
    NodeId after_silent;  // The node of the step that led here, if that step was silent.
  };

  bool is_asleep(const Successor& next) const;
  void visit(const Successor& next);
  void push(const State& state, Id trail, NodeId after_silent);
  void pop();
  std::vector<Move> path() const;
  bool is_out_of_memory() const;

  Model& model_;
  const ExhaustLimits& limits_;
  bool has_sleep_sets_;
  Successors successors_;
  FingerprintTable<> visited_;
  std::deque<TrailEntry> trail_;
  std::deque<std::uint32_t> frontier_;  // Each state as a run of words.
  Unexpanded current_;
  std::uint64_t unexpanded_ = 0;
  std::uint64_t transitions_ = 0;
  std::uint32_t depth_ = 0;
};

/// Tests the model against real runs along random schedules. These reach states by other paths than
/// the search did, so they expose an identity that omits a field. Each state on the way must be one
/// that `complete` has visited. Throws CannotRun otherwise.
/// `start` creates the model's first run anew.
void audit(Model& model, const ExhaustBounds& bounds, const Search& complete, std::uint32_t walks,
           const std::function<Run()>& start);

}  // namespace seedbed::exhaustive
