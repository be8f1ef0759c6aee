#include "sim/explore/exhaust/model.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/explore/exhaust/symmetry.h"
#include "sim/run/result.h"

namespace seedbed::exhaustive {

namespace {

Stepper::Action action_for(Event::Kind kind) {
  if (kind == Event::Kind::kMessage) return Stepper::Action::kDeliver;
  if (kind == Event::Kind::kTimer) return Stepper::Action::kFire;
  return kind == Event::Kind::kSync ? Stepper::Action::kSync : Stepper::Action::kCrash;
}

std::string_view tag_of(const Run& run, const Event& timer) {
  return run.world().payloads().header(timer.payload).type->name;
}

bool may_fire(const Run& run, const Event& timer) {
  const std::vector<std::string>& names = run.scenario().exhaust.timers;
  return names.empty() || is_next_operation(run.world(), timer) ||
         std::ranges::count(names, tag_of(run, timer)) > 0;
}

}  // namespace

Model::Model(const Run& booted, std::vector<Renaming> renamings, Checks& checks, bool tears_writes)
    : booted_(booted),
      renamings_(std::move(renamings)),
      checks_(checks),
      tears_writes_(tears_writes),
      operations_(booted.scenario()),
      checkpoints_(renamings_.size()),
      goals_(booted.scenario().properties.size()) {
  note_goals(booted, {}, std::nullopt);
  if (booted.scenario().exhaust.actions > 0) intern_calls();
}

// --- parts

/// Returns the part's number, and whether it is new. `hash` takes the index of a renaming.
template <class Hash>
std::pair<Id, bool> Model::intern(Parts& parts, Hash hash) {
  const std::uint64_t original = hash(std::size_t{0});
  if (const Id* known = parts.ids.find(original)) return {*known, false};
  const auto id = static_cast<Id>(parts.ids.size());
  parts.ids.insert(original, id);
  parts.hashes.push_back(original);
  for (std::size_t r = 1; r < renamings_.size(); ++r) parts.hashes.push_back(hash(r));
  return {id, true};
}

Id Model::intern_event(const std::vector<EventKey>& keys, bool is_operation,
                       std::string_view timer) {
  const auto [id, is_new] = intern(event_parts_, [&](std::size_t r) { return keys[r].hash(); });
  if (is_new) {
    events_.push_back({keys[0].node, keys[0].from, is_operation, timer});
    event_keys_.insert(event_keys_.end(), keys.begin(), keys.end());
  }
  return id;
}

Id Model::intern_message(const Run& run, const Event& message) {
  if (const Id* known = event_parts_.ids.find(Probe(run, renamings_[0]).key_of(message).hash())) {
    return *known;
  }
  std::vector<EventKey> keys;
  keys.reserve(renamings_.size());
  for (const Renaming& names : renamings_) keys.push_back(Probe(run, names).key_of(message));
  return intern_event(keys);
}

Id Model::intern_node(const Run& run, NodeId n) {
  std::vector<Probe::NodeIdentity> views;
  const auto [id, is_new] = intern(node_parts_, [&](std::size_t r) {
    return views.emplace_back(Probe(run, renamings_[r]).node(n)).hash;
  });
  if (!is_new) return id;
  NodeInfo info;
  std::vector<EventKey> keys(renamings_.size());
  for (std::size_t i = 0; i < views[0].pending.size(); ++i) {
    const Event& event = views[0].pending[i].waiting.event;
    if (is_final_read(run.world(), event)) continue;
    info.is_at_rest = false;
    for (std::size_t r = 0; r < keys.size(); ++r) keys[r] = views[r].pending[i].key;
    if (event.kind() == Event::Kind::kSync) {
      // The components of a node complete their syncs in the order of their ids.
      if (info.sync == kNoId || keys[0].content < event_keys_[info.sync * keys.size()].content)
        info.sync = intern_event(keys);
      continue;
    }
    const Id timer = intern_event(keys, is_next_operation(run.world(), event), tag_of(run, event));
    if (may_fire(run, event) && std::ranges::count(info.timers, timer) == 0) {
      info.timers.push_back(timer);
    }
  }
  const auto* const placement = run.world().placement();
  const bool is_ideal = placement != nullptr && placement->is_ideal(n);  // A crash changes nothing.
  if (is_server(n) && run.world().is_up(n) && !is_ideal) info.crashes = intern_crashes(run, n);
  nodes_.push_back(std::move(info));
  return id;
}

/// Each prefix of the writes is an event of its own, so the caches and reductions tell them apart.
std::vector<Id> Model::intern_crashes(const Run& run, NodeId n) {
  const std::size_t writes = tears_writes_ ? Stepper::tearable_writes(run.world(), n) : 0;
  std::vector<Id> crashes;
  std::vector<EventKey> keys(renamings_.size());
  for (std::size_t kept = 0; kept <= writes; ++kept) {
    for (std::size_t r = 0; r < keys.size(); ++r) {
      keys[r] = {.kind = Event::Kind::kBoot, .node = {renamings_[r][n.value]}, .content = kept};
    }
    crashes.push_back(intern_event(keys));
  }
  return crashes;
}

Id Model::intern_invariants(const Run& run) {
  const auto hash = [&](std::size_t r) { return Probe(run, renamings_[r]).invariants(); };
  return intern(invariant_parts_, hash).first;
}

std::pair<Id, bool> Model::intern_history(const Run& run) {
  const auto hash = [&](std::size_t r) { return Probe(run, renamings_[r]).history(); };
  const auto [id, is_new] = intern(history_parts_, hash);
  if (is_new) succeeded_.push_back(operations_.note(run.world().history()));
  return {id, is_new};
}

State Model::observe(const Run& run) {
  State state;
  for (NodeId n{1}; n.value <= nodes(); ++n.value) state.nodes[n.value - 1] = intern_node(run, n);
  state.invariants = intern_invariants(run);
  state.history = intern_history(run).first;
  for (const Event& m : messages_of(run.world())) state.messages.push_back(intern_message(run, m));
  std::ranges::stable_sort(state.messages, [this](Id a, Id b) { return precedes(a, b); });
  if (run.scenario().exhaust.duplicates == ExhaustBounds::kAny) {
    state.messages.erase(std::unique(state.messages.begin(), state.messages.end()),
                         state.messages.end());
  }
  return state;
}

// --- fingerprints

/// On an ordered link, the hash of a message also covers its position.
std::uint64_t Model::hash_of_messages(std::span<const Id> messages, std::size_t renaming) const {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < messages.size(); ++i) {
    std::uint64_t value = hash(event_parts_, messages[i], renaming);
    for (std::size_t earlier = 0; is_ordered_ && earlier < i; ++earlier) {
      if (link_of(messages[earlier]) == link_of(messages[i])) value = scramble(value + kGolden);
    }
    sum += value;
  }
  return sum;
}

std::uint64_t Model::hash_without_messages(const State& state, std::size_t r) const {
  std::uint64_t sum =
      hash(invariant_parts_, state.invariants, r) + hash(history_parts_, state.history, r);
  for (std::size_t i = 0, count = nodes(); i < count; ++i) {
    sum += hash(node_parts_, state.nodes[i], r);
  }
  return sum;
}

std::uint64_t Model::fingerprint(const State& state) const {
  std::uint64_t least = ~std::uint64_t{0};
  for (std::size_t r = 0; r < renamings_.size(); ++r) {
    const std::span<const Id> messages(state.messages.data(), state.messages.size());
    least = std::min(least, hash_without_messages(state, r) + hash_of_messages(messages, r));
  }
  std::uint64_t allowance = 0;
  const Allowance& a = state.left;
  for (const std::uint8_t left :
       {a.actions, a.timeouts, a.crashes, a.duplicates, a.losses, a.slow_syncs}) {
    allowance = allowance << 8 | left;
  }
  return least + scramble(allowance);
}

/// Identifies everything that the effect of a cause depends on.
std::uint64_t Model::key_of(const State& state, Cause cause, bool with_others,
                            std::size_t r) const {
  const std::uint64_t what = cause.event == kNoId ? kGolden : hash(event_parts_, cause.event, r);
  const std::uint64_t node = hash(node_parts_, cause.node, r);
  if (with_others) {
    return scramble(what) + hash_without_messages(state, r) + node -
           hash(node_parts_, state.nodes[cause.n.value - 1], r);
  }
  return what + node +
         (is_server(cause.n) ? hash(invariant_parts_, state.invariants, r)
                             : hash(history_parts_, state.history, r));
}

std::uint64_t Model::own_key_of(Cause cause, std::size_t r) const {
  return hash(event_parts_, cause.event, r) + hash(node_parts_, cause.node, r);
}

// --- effects

const Effect* Model::cached(const State& state, Cause cause) const {
  const Effect* known = effects_.find(key_of(state, cause, false, 0));
  if (known == nullptr || !known->reads_others) return known;
  return effects_.find(key_of(state, cause, true, 0));
}

void Model::remember(const State& state, Cause cause, const Effect& effect) {
  const std::uint64_t key = key_of(state, cause, false, 0);
  if (!effects_.insert(key, effect) && effects_.find(key)->reads_others != effect.reads_others) {
    refuse_identity("the invariants inspect other nodes in only one of them");
  }
  if (effect.reads_others) effects_.insert(key_of(state, cause, true, 0), effect);
}

/// True only at the first call for a key or any of its renamings. `key` takes the index of one.
template <class Key>
bool Model::is_unverified(Key key) {
  std::uint64_t least = ~std::uint64_t{0};
  for (std::size_t r = 0; r < renamings_.size(); ++r) least = std::min(least, key(r));
  return verified_.insert(least);
}

// Most steps fall into two halves, which are cached apart because each recurs far more often than
// their combination: what the event does to its node, and what the invariants make of that node.
Effect Model::effect(const State& state, Id event, const PathSource& path) {
  const NodeId n = events_[event].node;
  const Cause step{n, state.nodes[n.value - 1], event};
  if (const Effect* own = own_effects_.find(own_key_of(step, 0))) {
    Effect effect = *own;
    effect.shared = state.invariants;
    if (effect.looks == Looks::kNever) return effect;
    if (const Effect* look = cached(state, {n, effect.node})) {
      effect.shared = look->shared;
      effect.reads_others = look->reads_others;
      return effect;
    }
  } else if (const Effect* known = cached(state, step)) {
    return *known;
  }
  const std::vector<Move> moves = path();
  const Effect effect = learn(state, event, moves);
  if (effect.violates) return effect;
  const bool has_renamings = renamings_.size() > 1;
  bool needs_verifying = false;
  if (effect.looks != Looks::kOther) {
    own_effects_.insert(own_key_of(step, 0), effect);
    needs_verifying =
        has_renamings && is_unverified([&](std::size_t r) { return own_key_of(step, r); });
  }
  if (effect.looks != Looks::kNever) {
    const Cause cause = effect.looks == Looks::kOnce ? Cause{n, effect.node} : step;
    remember(state, cause, effect);
    const auto key = [&](std::size_t r) { return key_of(state, cause, effect.reads_others, r); };
    needs_verifying |= has_renamings && is_unverified(key);
  }
  if (needs_verifying) verify_renamings(event, effect, moves);
  return effect;
}

Effect Model::learn(const State& state, Id event, const std::vector<Move>& path) {
  const NodeId n = events_[event].node;
  const Run& run = replay(path, 0);
  const Probe probe(run, renamings_[0]);
  if (probe.node(n).hash != hash(node_parts_, state.nodes[n.value - 1], 0)) {
    refuse_identity(fmt::format("{} ends up different", run.world().names()(n)));
  }
  const History& history = run.world().history();
  const std::size_t recorded = history.invocations() + history.completions();
  const Outcome outcome = perform(event, 0);
  if (!run.violations().empty()) return {.violates = true};
  checks_.note_coverage(run);
  note_goals(run, path, checkpoints_[0].path.back());
  Effect effect{
      .node = intern_node(run, n), .looks = outcome.looks, .reads_others = outcome.reads_others};
  if (is_server(n)) {
    if (history.invocations() + history.completions() != recorded) {
      throw CannotRun("exhaust expects that only clients write to the history, but a server does");
    }
    effect.shared = intern_invariants(run);
  } else {
    const auto [id, is_new] = intern_history(run);
    effect.shared = id;
    effect.violates = is_new && checks_.history_fails(run);
  }
  effect.first_sent = static_cast<std::uint32_t>(sent_.size());
  effect.sent = static_cast<std::uint32_t>(outcome.sent.size());
  for (const Event& message : outcome.sent) sent_.push_back(intern_message(run, message));
  return effect;
}

/// A condition depends only on what an effect is cached by, so it first holds in a real run.
void Model::note_goals(const Run& run, const std::vector<Move>& path, std::optional<Move> last) {
  for (std::size_t i = 0; i < goals_.size(); ++i) {
    if (goals_[i] || !run.temporal()->watch().has_held(i)) continue;
    std::vector<Move>& moves = goals_[i].emplace(path);
    if (last) moves.push_back(*last);
  }
}

void Model::verify_renamings(Id event, const Effect& effect, const std::vector<Move>& path) {
  const NodeId n = events_[event].node;
  for (std::size_t r = 1; r < renamings_.size(); ++r) {
    const Run& run = replay(path, r);
    const Outcome outcome = perform(event, r);
    if (!run.violations().empty()) refuse_renaming(r, n);
    const Probe probe(run, renamings_[0]);
    std::vector<Id> sent;
    sent.reserve(outcome.sent.size());
    for (const Event& message : outcome.sent) sent.push_back(intern_message(run, message));
    const std::uint64_t expected =
        hash(node_parts_, effect.node, r) +
        hash(is_server(n) ? invariant_parts_ : history_parts_, effect.shared, r) +
        hash_of_messages(sent_by(effect), r);
    const std::uint64_t found = probe.node({renamings_[r][n.value]}).hash +
                                (is_server(n) ? probe.invariants() : probe.history()) +
                                hash_of_messages(sent, 0);
    if (found != expected || outcome.reads_others != effect.reads_others ||
        outcome.looks != effect.looks)
      refuse_renaming(r, n);
  }
}

bool Model::fails_at_rest(const State& state, const PathSource& path) {
  if (!is_unverified([&](std::size_t r) { return hash_without_messages(state, r); })) return false;
  const std::vector<Move> moves = path();
  for (std::size_t r = 0; r < renamings_.size(); ++r) {
    Run run = replay(moves, r);
    if (!checks_.fails_at_rest(run)) continue;
    if (r != 0) refuse_renaming(r, kNobody);
    return true;
  }
  return false;
}

// --- real runs

Stepper::Choice Model::choice_for(const Run& run, Move move, std::size_t renaming) const {
  const EventKey& key = event_keys_[move.event * renamings_.size() + renaming];
  if (move.action == Stepper::Action::kCall)
    return {move.action, {}, 0, 0, key.rank / 2, ServerSet(key.content), key.rank % 2 == 1};
  if (move.action == Stepper::Action::kCrash) {
    if (key.content <= Stepper::tearable_writes(run.world(), key.node)) {
      return {move.action, key.node, 0, static_cast<std::uint32_t>(key.content)};
    }
    if (renaming != 0) refuse_renaming(renaming, events_[move.event].node);
    refuse_identity("they have different unsynced writes");
  }
  const auto place = run.over() ? std::nullopt : Probe(run, renamings_[0]).find(key);
  if (place) return {move.action, key.node, *place};
  if (renaming != 0) refuse_renaming(renaming, events_[move.event].node);
  refuse_identity(fmt::format("a {} for {} is pending after only one of them", name_of(key.kind),
                              run.world().names()(key.node)));
}

Run& Model::replay(const std::vector<Move>& path, std::size_t renaming) {
  constexpr std::size_t kInterval = 8;
  Checkpoints& saved = checkpoints_[renaming];
  const auto differs = std::ranges::mismatch(
      path, saved.path, [](Move a, Move b) { return a.event == b.event && a.action == b.action; });
  const auto shared = static_cast<std::size_t>(differs.in1 - path.begin());
  if (!saved.last || shared < saved.path.size()) {
    while (saved.runs.size() * kInterval > shared) saved.runs.pop_back();
    saved.path.resize(saved.runs.size() * kInterval);
    saved.last.emplace(saved.runs.empty() ? booted_ : saved.runs.back());
  }
  Run& run = *saved.last;
  while (saved.path.size() < path.size()) {
    const Move move = saved.path.emplace_back(path[saved.path.size()]);
    run.take(choice_for(run, move, renaming));
    if (saved.path.size() == (saved.runs.size() + 1) * kInterval) saved.runs.push_back(run);
  }
  return run;
}

Model::Outcome Model::perform(Id event, std::size_t renaming) {
  Run& run = checkpoints_[renaming].last.value();
  const Move move{event, action_for(event_keys_[event * renamings_.size()].kind)};
  checkpoints_[renaming].path.push_back(move);
  const Stepper::Choice choice = choice_for(run, move, renaming);
  const auto earlier = std::ssize(messages_of(run.world(), choice.node));
  Stepper::inspected_beyond(run.world(), choice.node);
  const std::uint64_t events = run.world().events();
  run.take(choice);
  ++executed_;
  Outcome outcome{messages_of(run.world(), choice.node),
                  Stepper::inspected_beyond(run.world(), choice.node)};
  outcome.sent.erase(outcome.sent.begin(), outcome.sent.begin() + earlier);
  // A condition may combine a client's event with the states of the servers.
  const bool sees_events = run.temporal() != nullptr && run.temporal()->watch().sees_events();
  outcome.reads_others |= sees_events && !is_server(choice.node);
  if (is_server(choice.node) && move.action != Stepper::Action::kCrash && !sees_events &&
      !run.world().records_exchanges()) {
    // Every event runs a handler, except for a sync and the one that ends the instant.
    const std::uint64_t handlers =
        run.world().events() - events - (move.action == Stepper::Action::kSync ? 2 : 1);
    if (handlers <= 1) outcome.looks = handlers == 0 ? Looks::kNever : Looks::kOnce;
  }
  return outcome;
}

void Model::refuse_renaming(std::size_t renaming, NodeId suspect) const {
  const Renaming& names = renamings_[renaming];
  if (names[suspect.value] != suspect.value) throw Asymmetry{suspect};
  NodeId moved{1};
  while (names[moved.value] == moved.value) ++moved.value;
  throw Asymmetry{moved};
}

void Model::refuse_identity(std::string_view difference) {
  throw CannotRun(fmt::format(
      "exhaust has no verdict, because two states with the same identity behave differently: {}.\n"
      "Check that each `identity` member lists every field, that the protocol has no static "
      "variables and changes nothing through a pointer, and that invariants read only processes, "
      "disks and the history.",
      difference));
}

std::uint64_t Model::fingerprints() const {
  return event_parts_.ids.size() + node_parts_.ids.size() + invariant_parts_.ids.size() +
         history_parts_.ids.size() + own_effects_.size() + effects_.size() + verified_.size() +
         known_calls_.size();
}

std::uint64_t Model::bytes() const {
  const auto of = [](const auto& items) { return items.capacity() * sizeof(items[0]); };
  constexpr std::uint64_t kAllocation = 64;  // For the timers and crashes of a node.
  std::uint64_t bytes = own_effects_.bytes() + effects_.bytes() + verified_.bytes() + of(events_) +
                        of(event_keys_) + of(nodes_) + nodes_.size() * kAllocation + of(sent_) +
                        of(succeeded_) + known_calls_.bytes() + of(call_effects_) +
                        call_effects_.size() * kAllocation;
  for (const Parts* parts : {&event_parts_, &node_parts_, &invariant_parts_, &history_parts_}) {
    bytes += parts->ids.bytes() + of(parts->hashes);
  }
  return bytes;
}

}  // namespace seedbed::exhaustive
