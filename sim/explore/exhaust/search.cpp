#include "sim/explore/exhaust/search.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <memory>

namespace seedbed::exhaustive {

Search::Search(Model& model, const ExhaustBounds& bounds, const ExhaustLimits& limits)
    : model_(model),
      limits_(limits),
      // A synchronous timer depends on the whole network, so no step is independent of it.
      has_sleep_sets_(bounds.partial_order && !bounds.synchronous),
      successors_(model, bounds, [this] { return path(); }) {}

ExhaustEnd Search::run() {
  constexpr std::uint64_t kStatesPerPoll = 64;
  const Successors::Visit visitor = [this](const Successor& next) { visit(next); };
  successors_.each_initial(visitor);
  while (unexpanded_ > 0) {
    if (limits_.depth && depth_ == *limits_.depth) return ExhaustEnd::kDepth;
    for (std::uint64_t left = unexpanded_; left > 0; --left) {
      if (left % kStatesPerPoll == 1) {
        if (is_out_of_memory()) return ExhaustEnd::kMemory;
        if (limits_.goes_on && !limits_.goes_on(progress())) return ExhaustEnd::kTime;
      }
      pop();
      successors_.each(current_.state, visitor);
    }
    if (unexpanded_ > 0) ++depth_;
  }
  return ExhaustEnd::kComplete;
}

/// Sleep sets (Godefroid 1996). Suppose that step a led from P to the current state, and that step
/// b is at a lower node, commutes with a, and was possible in P. Then the search took b from P
/// before a, so it has already expanded that state, and has found the same successor there by
/// taking a.
bool Search::is_asleep(const Successor& next) const {
  if (!next.is_silent || !current_.after_silent) return false;
  const Model::EventInfo& event = model_.event(next.moves.front().event);
  return event.node < current_.after_silent && event.from != current_.after_silent;
}

void Search::visit(const Successor& next) {
  if (is_asleep(next)) return;
  ++transitions_;
  if (!visited_.insert(model_.fingerprint(next.state))) return;
  successors_.check_rest(next.state);
  Id trail = current_.trail;
  for (const Move move : next.moves) {
    trail_.push_back({trail, move});
    trail = static_cast<Id>(trail_.size() - 1);
  }
  const bool may_sleep = has_sleep_sets_ && next.is_silent;
  push(next.state, trail, may_sleep ? model_.event(next.moves.front().event).node : kNobody);
}

void Search::push(const State& state, Id trail, NodeId after_silent) {
  std::array<std::uint32_t, 2> left{};
  std::memcpy(left.data(), &state.left, sizeof(Allowance));
  const auto messages = static_cast<std::uint32_t>(state.messages.size());
  for (const std::uint32_t word : {trail, messages << 8 | after_silent.value, left[0], left[1],
                                   state.invariants, state.history}) {
    frontier_.push_back(word);
  }
  for (std::uint32_t i = 0; i < model_.nodes(); ++i) frontier_.push_back(state.nodes[i]);
  for (const Id message : state.messages) frontier_.push_back(message);
  ++unexpanded_;
}

void Search::pop() {
  const auto next = [this] {
    const std::uint32_t word = frontier_.front();
    frontier_.pop_front();
    return word;
  };
  State& state = current_.state;
  current_.trail = next();
  const std::uint32_t sizes = next();
  current_.after_silent = {sizes & 0xff};
  const std::array<std::uint32_t, 2> left = {next(), next()};
  std::memcpy(static_cast<void*>(&state.left), left.data(), sizeof(Allowance));
  state.invariants = next();
  state.history = next();
  for (std::uint32_t i = 0; i < model_.nodes(); ++i) state.nodes[i] = next();
  state.messages.resize(sizes >> 8);
  for (Id& message : state.messages) message = next();
  --unexpanded_;
}

std::vector<Move> Search::path() const {
  std::vector<Move> moves;
  for (Id at = current_.trail; at != kNoId; at = trail_[at].parent) {
    moves.push_back(trail_[at].move);
  }
  std::ranges::reverse(moves);
  return moves;
}

ExhaustProgress Search::progress() const {
  return {.states = visited_.size(),
          .transitions = transitions_,
          .unexpanded = unexpanded_,
          .depth = depth_,
          .visited_bytes = visited_.bytes() + trail_.size() * sizeof(TrailEntry) + model_.bytes(),
          .frontier_bytes = frontier_.size() * sizeof(std::uint32_t)};
}

/// A table briefly takes three times its size when it grows.
bool Search::is_out_of_memory() const {
  constexpr std::size_t kLongestTrail = kNoId - (1U << 28);
  const ExhaustProgress now = progress();
  const std::uint64_t peak = now.visited_bytes + now.frontier_bytes +
                             std::max(visited_.bytes_to_grow(), 2 * model_.bytes());
  return trail_.size() > kLongestTrail || (limits_.memory != 0 && peak > limits_.memory);
}

void audit(Model& model, const ExhaustBounds& bounds, const Search& complete, std::uint32_t walks,
           const std::function<Run()>& start) {
  const std::uint32_t longest = 2 * complete.progress().depth + 2;
  Rng rng(hash_text("audit"));
  std::vector<Move> path;
  Successors successors(model, bounds, [&] { return path; });
  State chosen;
  std::vector<Move> moves;
  std::uint64_t offered = 0;
  const Successors::Visit choose = [&](const Successor& next) {
    if (rng.below(++offered) != 0) return;
    chosen = next.state;
    moves.assign(next.moves.begin(), next.moves.end());
  };
  for (std::uint32_t walk = 0; walk < walks; ++walk) {
    Run run = start();  // A copy could share state with the runs that it is to be compared with.
    path.clear();
    offered = 0;
    successors.each_initial(choose);
    for (std::uint32_t step = 0; offered > 0 && step < longest; ++step) {
      for (const Move move : moves) run.take(model.choice_for(run, move));
      path.insert(path.end(), moves.begin(), moves.end());
      if (!run.violations().empty()) throw ViolatingPath{path};
      // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): `chosen` is assigned below.
      const State state = chosen;
      const State real = model.observe(run);
      if (real.nodes != state.nodes || real.messages != state.messages ||
          real.invariants != state.invariants || real.history != state.history) {
        Model::refuse_identity("the same step leads to different states");
      }
      if (!complete.has_visited(state)) {
        Model::refuse_identity("one of them leads to a state that the search did not visit");
      }
      offered = 0;
      successors.each(state, choose);
    }
  }
}

}  // namespace seedbed::exhaustive
