// The members of Model for the steps that call one of the protocol's administrative actions.
#include <algorithm>

#include "sim/explore/exhaust/model.h"

namespace seedbed::exhaustive {

/// An action gets each server alone. One that replaces the members gets every set of servers.
void Model::intern_calls() {
  const Scenario& scenario = booted_.scenario();
  const std::vector<std::string>& allowed = scenario.exhaust.action_names;
  const std::uint64_t all = ServerSet::first(scenario.servers()).bits;
  std::vector<EventKey> keys(renamings_.size());
  for (std::uint32_t i = 0; i < scenario.protocol->actions.size(); ++i) {
    const ProtocolAction& action = scenario.protocol->actions[i];
    if (!allowed.empty() && std::ranges::count(allowed, action.name) == 0) continue;
    const bool takes_sets = action.members == ProtocolAction::Members::kReplaced;
    for (std::uint64_t bits = 1; bits <= all; bits = takes_sets ? bits + 1 : bits * 2) {
      for (std::size_t r = 0; r < keys.size(); ++r) {
        ServerSet renamed;
        for (const NodeId n : ServerSet(bits)) renamed.insert({renamings_[r][n.value]});
        keys[r] = {
            .kind = Event::Kind::kAction, .node = {}, .content = renamed.bits, .rank = 2 * i};
      }
      const Id at_once = intern_event(keys, false, action.name);
      for (EventKey& key : keys) ++key.rank;
      calls_.push_back({at_once, intern_event(keys, false, action.name)});
    }
  }
}

CallEffect Model::perform_call(Id call, const std::vector<Move>& path, std::size_t renaming) {
  Run& run = replay(path, renaming);
  const auto earlier = messages_of(run.world()).size();
  const Move move{call, Stepper::Action::kCall};
  checkpoints_[renaming].path.push_back(move);
  run.take(choice_for(run, move, renaming));
  ++executed_;
  if (!run.violations().empty()) return {.violates = true};
  checks_.note_coverage(run);
  if (renaming == 0) note_goals(run, path, move);
  const auto [history, is_new] = intern_history(run);
  CallEffect effect{.invariants = intern_invariants(run), .history = history};
  effect.violates = is_new && checks_.history_fails(run);
  for (NodeId n{1}; n.value <= nodes(); ++n.value) effect.nodes[n.value - 1] = intern_node(run, n);
  const std::vector<Event> messages = messages_of(run.world());
  SEEDBED_ASSERT(messages.size() >= earlier, "an action removes no message from the network");
  for (std::size_t i = earlier; i < messages.size(); ++i)
    effect.sent.push_back(intern_message(run, messages[i]));
  return effect;
}

std::uint64_t Model::hash_of_call(const CallEffect& effect, std::size_t renaming) const {
  const State after{effect.invariants, effect.history, effect.nodes, {}, {}};
  return hash_without_messages(after, renaming) + hash_of_messages(effect.sent, renaming);
}

const CallEffect* Model::effect_of_call(const State& state, Id call, const PathSource& path) {
  const auto key = [&](std::size_t r) {
    return scramble(hash(event_parts_, call, r)) + hash_without_messages(state, r);
  };
  if (const Id* known = known_calls_.find(key(0)))
    return *known == kNoId ? nullptr : &call_effects_[*known];
  const std::vector<Move> moves = path();
  CallEffect effect = perform_call(call, moves, 0);
  if (effect.violates) return &call_effects_.emplace_back(std::move(effect));

  std::uint64_t least = key(0);
  for (std::size_t r = 1; r < renamings_.size(); ++r) least = std::min(least, key(r));
  const bool needs_verifying = renamings_.size() > 1 && verified_.insert(least);
  for (std::size_t r = 1; needs_verifying && r < renamings_.size(); ++r) {
    const CallEffect renamed = perform_call(call, moves, r);
    if (renamed.violates || hash_of_call(renamed, 0) != hash_of_call(effect, r))
      refuse_renaming(r, kNobody);
  }
  const bool is_idle = hash_of_call(effect, 0) == hash_without_messages(state, 0);
  known_calls_.insert(key(0), is_idle ? kNoId : static_cast<Id>(call_effects_.size()));
  return is_idle ? nullptr : &call_effects_.emplace_back(std::move(effect));
}

}  // namespace seedbed::exhaustive
