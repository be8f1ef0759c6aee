#include "sim/explore/exhaust/successors.h"

#include <algorithm>
#include <utility>

namespace seedbed::exhaustive {

namespace {

using Action = Stepper::Action;

/// A node that writes again after every sync would otherwise never finish its step.
constexpr std::size_t kMostMovesInStep = std::size_t{2} * kMostNodes;

bool spend_one(std::uint8_t& left) {
  if (left == 0) return false;
  if (left != ExhaustBounds::kAny) --left;
  return true;
}

}  // namespace

// If any message may be lost and overtaken, a state with a message can do all that the state
// without it can. Delivering a message that changes nothing then leads to nothing new.
Successors::Successors(Model& model, const ExhaustBounds& bounds, PathSource path)
    : model_(model),
      bounds_(bounds),
      path_([this, to_state = std::move(path)] {
        std::vector<Move> moves = to_state();
        moves.insert(moves.end(), moves_.begin(), moves_.end());
        return moves;
      }),
      skips_idle_deliveries_(bounds.partial_order && !bounds.ordered &&
                             bounds.losses == ExhaustBounds::kAny) {}

void Successors::each_initial(const Visit& visit) {
  visit_ = &visit;
  State state = model_.observe(model_.booted());
  state.left = {bounds_.timeouts,       bounds_.crashes,    bounds_.duplicates,
                bounds_.losses.value(), bounds_.slow_syncs, bounds_.actions};
  activity_.succeeded |= model_.succeeded_in(state.history);
  finish_step(state, 0, false);
}

void Successors::each(const State& state, const Visit& visit) {
  visit_ = &visit;
  NodeMask slow = 0;
  for (std::uint32_t i = 0; i < model_.nodes(); ++i) {
    if (model_.node(state.nodes[i]).sync != kNoId) slow |= NodeMask{1} << i;
  }
  const bool may_time_out = !bounds_.synchronous || (slow == 0 && state.messages.empty());
  for (std::uint32_t i = 0; i < model_.nodes(); ++i) {
    const auto node = [&]() -> const Model::NodeInfo& { return model_.node(state.nodes[i]); };
    const NodeMask others = slow & ~(NodeMask{1} << i);
    deliveries(state, NodeId{i + 1}, slow);
    for (std::size_t k = 0; k < node().timers.size(); ++k) {
      const Id timer = node().timers[k];
      if (may_time_out || model_.event(timer).is_operation) {
        take(state, {timer, Action::kFire}, slow, true);
      }
    }
    if (node().sync != kNoId) take(state, {node().sync, Action::kSync}, others, true);
    crashes(state, i, false, others, true);
  }
  if (state.left.actions > 0) calls(state, slow);
}

/// A call is not silent, because an action may read any node. A request that waits is a timer, so
/// handling it takes a timeout.
void Successors::calls(const State& state, NodeMask slow) {
  const auto changes_state = [&](Id call) {
    const CallEffect* const effect = model_.effect_of_call(state, call, path_);
    if (effect == nullptr) return false;
    moves_.push_back({call, Action::kCall});
    if (effect->violates) throw ViolatingPath{path_()};
    State next{effect->invariants, effect->history, effect->nodes, state.messages, state.left};
    spend_one(next.left.actions);
    for (const Id message : effect->sent) add_message(next, message);
    finish_step(next, slow, false);
    moves_.pop_back();
    return true;
  };
  for (const auto& [at_once, waiting] : model_.calls()) {
    if (changes_state(at_once)) activity_.actions.insert(model_.event(at_once).timer);
    if (state.left.timeouts > 0) changes_state(waiting);
  }
}

void Successors::deliveries(const State& state, NodeId n, NodeMask slow) {
  if (bounds_.ordered) return ordered_deliveries(state, n, slow);
  Id previous = kNoId;
  for (const Id message : state.messages) {
    if (std::exchange(previous, message) == message || model_.event(message).node != n) continue;
    if (bounds_.duplicates != ExhaustBounds::kAny) {
      take(state, {message, Action::kDeliver}, slow, true);
    }
    take(state, {message, Action::kDuplicate}, slow, true);
    // Without a bound on losses, a lost message is one that is never delivered.
    if (bounds_.losses != ExhaustBounds::kAny) take(state, {message, Action::kLose}, slow, true);
  }
}

/// Loses these messages as a part of the current step, which they begin unless it is `joined`.
template <class IsLost>
State Successors::without(State state, bool joined, IsLost is_lost) {
  const auto lose = [&](Id message) {
    if (!is_lost(model_.event(message))) return false;
    moves_.push_back({message, Action::kLose, std::exchange(joined, true)});
    return true;
  };
  state.messages.erase(std::remove_if(state.messages.begin(), state.messages.end(), lose),
                       state.messages.end());
  return state;
}

/// A reset is not silent, because it does not commute with a send on its link.
void Successors::ordered_deliveries(const State& state, NodeId n, NodeMask slow) {
  NodeId from;
  for (const Id message : state.messages) {
    if (model_.event(message).node != n || model_.event(message).from == from) continue;
    from = model_.event(message).from;
    take(state, {message, Action::kDeliver}, slow, true);
    if (state.left.losses == 0) continue;
    State reset =
        without(state, false, [&](const auto& m) { return m.node == n && m.from == from; });
    spend_one(reset.left.losses);
    activity_.loss = true;
    finish_step(reset, slow, false);
    moves_.clear();
  }
}

/// With ordered links, a crash is not silent for the same reason as a reset.
void Successors::crashes(const State& state, std::uint32_t index, bool joined, NodeMask slow,
                         bool is_silent) {
  if (state.left.crashes == 0) return;
  const auto node = [&]() -> const Model::NodeInfo& { return model_.node(state.nodes[index]); };
  const std::size_t earlier = moves_.size();
  const State before = without(state, joined, [&, n = NodeId{index + 1}](const auto& m) {
    return bounds_.ordered && (m.node == n || m.from == n);
  });
  joined |= moves_.size() > earlier;
  for (std::size_t kept = 0; kept < node().crashes.size(); ++kept) {
    take(before, {node().crashes[kept], Action::kCrash, joined}, slow,
         is_silent && !bounds_.ordered);
  }
  moves_.resize(earlier);
}

void Successors::note(Move move, const Effect& effect, bool changes_node) {
  if (move.action == Action::kLose) return void(activity_.loss = true);
  if (move.action == Action::kCrash) return void(activity_.crash = true);
  const Model::EventInfo& event = model_.event(move.event);
  activity_.duplicate |= move.action == Action::kDuplicate;
  if (move.action == Action::kFire) {
    activity_.timeout |= !event.is_operation;
    if (!bounds_.timers.empty()) activity_.timers.insert(event.timer);
  }
  if (event.from) activity_.addressed |= mask_of(event.node);
  if (effect.sent > 0 || (event.from && changes_node)) activity_.active |= mask_of(event.node);
  if (!model_.is_server(event.node)) activity_.succeeded |= model_.succeeded_in(effect.shared);
}

bool Successors::spend(Allowance& left, Move move, bool is_operation) {
  switch (move.action) {
    case Action::kDuplicate: return spend_one(left.duplicates);
    case Action::kLose: return spend_one(left.losses);
    case Action::kFire: return is_operation || spend_one(left.timeouts);
    case Action::kCrash: return spend_one(left.crashes);
    default: return true;
  }
}

void Successors::take(const State& from, Move move, NodeMask slow, bool is_silent) {
  const Model::EventInfo event = model_.event(move.event);
  Allowance left = from.left;
  if (!spend(left, move, event.is_operation)) return;
  const Id node = from.nodes[event.node.value - 1];
  Id State::* const shared = model_.is_server(event.node) ? &State::invariants : &State::history;
  const Effect effect = move.action == Action::kLose ? Effect{node, from.*shared}
                                                     : model_.effect(from, move.event, path_);
  if (effect.violates) {
    moves_.push_back(move);
    throw ViolatingPath{path_()};
  }
  note(move, effect, effect.node != node);
  const bool is_idle = effect.node == node && effect.shared == from.*shared && effect.sent == 0;
  if (is_idle && event.from && skips_idle_deliveries_) return;

  State next = from;
  next.left = left;
  next.nodes[event.node.value - 1] = effect.node;
  next.*shared = effect.shared;
  if (move.action == Action::kDeliver || move.action == Action::kLose) {
    next.messages.erase(std::find(next.messages.begin(), next.messages.end(), move.event));
  }
  for (const Id message : model_.sent_by(effect)) add_message(next, message);
  moves_.push_back(move);
  finish_step(next, slow, is_silent && effect.shared == from.*shared && !effect.reads_others);
  moves_.pop_back();
}

void Successors::add_message(State& state, Id message) const {
  const auto place = std::upper_bound(state.messages.begin(), state.messages.end(), message,
                                      [this](Id a, Id b) { return model_.precedes(a, b); });
  const bool is_present = place != state.messages.begin() && *(place - 1) == message;
  if (!is_present || bounds_.duplicates != ExhaustBounds::kAny) {
    state.messages.insert(place, message);
  }
}

/// Decides the fate of each sync that is pending, but not known to be slow.
void Successors::finish_step(const State& state, NodeMask slow, bool is_silent) {
  for (std::uint32_t i = 0; i < model_.nodes() && moves_.size() < kMostMovesInStep; ++i) {
    const Id sync = model_.node(state.nodes[i]).sync;
    if (sync == kNoId || (slow >> i & 1) != 0) continue;
    take(state, {sync, Action::kSync, true}, slow, is_silent);
    crashes(state, i, true, slow, is_silent);
    if (state.left.slow_syncs == 0) return;
    activity_.slow_sync = true;
    State waits = state;
    spend_one(waits.left.slow_syncs);
    return finish_step(waits, slow | NodeMask{1} << i, is_silent);
  }
  (*visit_)({state, moves_, is_silent});
}

void Successors::check_rest(const State& state) {
  if (bounds_.losses != ExhaustBounds::kAny && !state.messages.empty()) return;
  for (std::uint32_t i = 0; i < model_.nodes(); ++i) {
    if (!model_.node(state.nodes[i]).is_at_rest) return;
  }
  if (model_.fails_at_rest(state, path_)) throw ViolatingPath{path_()};
}

}  // namespace seedbed::exhaustive
