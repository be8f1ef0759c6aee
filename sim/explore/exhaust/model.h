// The states of a small world as tuples of numbers, and the steps between them.
//
// A state has far fewer distinct parts than there are states, so each distinct node, message,
// history and state of the invariants gets a number. What an event does depends only on its node
// and on the invariants or the history. The first time that such a combination occurs, the model
// replays the path to it in a real run, and lets the event happen. After that it is a look-up.
//
//   Model model(booted, renamings, checks);
//   State state = model.observe(booted);
//   const Effect effect = model.effect(state, event, [&] { return path; });
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/base/small_vector.h"
#include "sim/explore/exhaust/checks.h"
#include "sim/explore/exhaust/fingerprint_table.h"
#include "sim/explore/exhaust/operation_tally.h"
#include "sim/explore/exhaust/probe.h"

namespace seedbed::exhaustive {

using Id = std::uint32_t;
inline constexpr Id kNoId = ~Id{0};
inline constexpr std::uint32_t kMostNodes = 16;

/// What remains of the bounds.
struct Allowance {
  std::uint8_t timeouts = 0, crashes = 0, duplicates = 0, losses = 0, slow_syncs = 0, actions = 0;
};

struct State {  // NOLINT(bugprone-exception-escape): a move may allocate
  Id invariants = 0;
  Id history = 0;
  std::array<Id, kMostNodes> nodes{};
  detail::SmallVector<Id, 32> messages;  // In flight, in the order of `precedes`.
  Allowance left;
};

struct Move {
  Id event = 0;
  Stepper::Action action = Stepper::Action::kDeliver;
  bool joined = false;  // It belongs to the step before it, as an immediate sync does.
};
/// Returns the moves that lead from the booted run to the present state.
using PathSource = std::function<std::vector<Move>()>;

/// How often a step lets the invariants look at its node.
enum class Looks : std::uint8_t {
  kNever,
  kOnce,   // At the node as the step leaves it, whichever event led there.
  kOther,  // More often, or at the event too. A client's step is of this kind.
};

struct Effect {
  Id node = 0;
  Id shared = 0;  // The invariants after a server's event, or the history after a client's.
  std::uint32_t first_sent = 0;
  std::uint32_t sent = 0;
  Looks looks = Looks::kOther;
  bool reads_others = false;  // An invariant inspected more than the event's node.
  bool violates = false;      // If so, the other fields are meaningless.
};

/// An action may read and change every node, so the effect of its call depends on all of them.
struct CallEffect {
  Id invariants = 0;
  Id history = 0;
  std::array<Id, kMostNodes> nodes{};
  std::vector<Id> sent = {};
  bool violates = false;  // If so, the other fields are meaningless.
};

class Model {
 public:
  struct EventInfo {
    NodeId node;
    NodeId from;
    bool is_operation = false;  // It starts a client's operation, which is not a timeout.
    std::string_view timer;     // Its name, if it is a timer or a call.
  };
  struct NodeInfo {
    std::vector<Id> timers;  // Those that may fire.
    Id sync = kNoId;
    std::vector<Id> crashes;  // By the number of writes kept. Only a server that is up has any.
    bool is_at_rest = true;
  };

  Model(const Run& booted, std::vector<Renaming> renamings, Checks& checks, bool tears_writes);

  std::uint32_t nodes() const { return booted_.world().nodes(); }
  bool is_server(NodeId n) const { return n.value <= booted_.world().servers(); }
  const Run& booted() const { return booted_; }
  const EventInfo& event(Id id) const { return events_[id]; }
  /// The reference is valid until the next effect.
  const NodeInfo& node(Id id) const { return nodes_[id]; }
  std::span<const Id> sent_by(const Effect& effect) const {
    return std::span(sent_).subspan(effect.first_sent, effect.sent);
  }
  /// The operations of all histories so far.
  const OperationTally& operations() const { return operations_; }
  OperationTally::Kinds succeeded_in(Id history) const { return succeeded_[history]; }

  /// The order of a state's messages. Those of an ordered link are equivalent, and keep their
  /// order.
  bool precedes(Id a, Id b) const { return is_ordered_ ? link_of(a) < link_of(b) : a < b; }

  /// The state of a run, without an allowance.
  State observe(const Run& run);
  /// Equal for states that differ only by a renaming.
  std::uint64_t fingerprint(const State& state) const;
  /// The events that call an action that the bounds allow, each with one choice of servers. The
  /// servers handle the requests of the first of a pair at once, and those of the second wait.
  const std::vector<std::array<Id, 2>>& calls() const { return calls_; }
  /// These three throw Asymmetry if a renamed run has another result. The first returns null if the
  /// call changes nothing, and its result is valid until the next call.
  const CallEffect* effect_of_call(const State& state, Id call, const PathSource& path);
  Effect effect(const State& state, Id event, const PathSource& path);
  bool fails_at_rest(const State& state, const PathSource& path);

  /// The choice that stands for a move in this run, which is the image under a renaming.
  Stepper::Choice choice_for(const Run& run, Move move, std::size_t renaming = 0) const;
  /// Reports that two states with one identity behaved differently.
  [[noreturn]] static void refuse_identity(std::string_view difference);

  /// For each property of the scenario: the moves after which it first held, if it is a
  /// `sometimes`.
  const std::vector<std::optional<std::vector<Move>>>& goals() const { return goals_; }

  std::uint64_t executed() const { return executed_; }
  std::uint64_t fingerprints() const;
  std::uint64_t bytes() const;

 private:
  /// Numbers the distinct parts of one kind, and keeps their hashes under each renaming.
  struct Parts {
    FingerprintTable<Id> ids;
    std::vector<std::uint64_t> hashes;
  };
  /// Runs at intervals along the latest path. The next path usually begins in the same way.
  struct Checkpoints {
    std::vector<Move> path;
    std::vector<Run> runs;
    std::optional<Run> last;  // At the end of the path.
  };
  struct Outcome {
    std::vector<Event> sent;
    bool reads_others = false;
    Looks looks = Looks::kOther;
  };
  /// An event at a node; or with kNoId for the event, a look of the invariants at a node.
  struct Cause {
    NodeId n;
    Id node = 0;
    Id event = kNoId;
  };

  template <class Hash>
  std::pair<Id, bool> intern(Parts& parts, Hash hash);
  Id intern_event(const std::vector<EventKey>& keys, bool is_operation = false,
                  std::string_view timer = {});
  Id intern_message(const Run& run, const Event& message);
  Id intern_node(const Run& run, NodeId n);
  std::vector<Id> intern_crashes(const Run& run, NodeId n);
  Id intern_invariants(const Run& run);
  std::pair<Id, bool> intern_history(const Run& run);
  std::uint64_t hash(const Parts& parts, Id id, std::size_t renaming) const {
    return parts.hashes[id * renamings_.size() + renaming];
  }
  std::pair<NodeId, NodeId> link_of(Id message) const {
    return {events_[message].node, events_[message].from};
  }
  std::uint64_t hash_of_messages(std::span<const Id> messages, std::size_t renaming) const;
  std::uint64_t hash_without_messages(const State& state, std::size_t renaming) const;
  std::uint64_t key_of(const State& state, Cause cause, bool with_others, std::size_t r) const;
  std::uint64_t own_key_of(Cause cause, std::size_t renaming) const;
  const Effect* cached(const State& state, Cause cause) const;
  void remember(const State& state, Cause cause, const Effect& effect);
  template <class Key>
  bool is_unverified(Key key);

  /// The run is valid until the next replay under this renaming.
  Run& replay(const std::vector<Move>& path, std::size_t renaming);
  /// Lets an event happen in the run of the latest replay.
  Outcome perform(Id event, std::size_t renaming);
  Effect learn(const State& state, Id event, const std::vector<Move>& path);
  void note_goals(const Run& run, const std::vector<Move>& path, std::optional<Move> last);
  void verify_renamings(Id event, const Effect& effect, const std::vector<Move>& path);
  // model_calls.cpp
  void intern_calls();
  /// Returns the state after the call, with only the messages that it has sent.
  CallEffect perform_call(Id call, const std::vector<Move>& path, std::size_t renaming);
  std::uint64_t hash_of_call(const CallEffect& effect, std::size_t renaming) const;

  [[noreturn]] void refuse_renaming(std::size_t renaming, NodeId suspect) const;

  const Run& booted_;
  std::vector<Renaming> renamings_;
  Checks& checks_;
  bool tears_writes_;
  bool is_ordered_ = booted_.scenario().exhaust.ordered;
  OperationTally operations_;
  std::vector<OperationTally::Kinds> succeeded_;  // For each history.
  Parts event_parts_, node_parts_, invariant_parts_, history_parts_;
  std::vector<EventInfo> events_;
  std::vector<EventKey> event_keys_;  // For each event, under each renaming.
  std::vector<NodeInfo> nodes_;
  std::vector<Id> sent_;
  FingerprintTable<Effect> own_effects_;  // On the node alone, unless `looks` is kOther.
  FingerprintTable<Effect> effects_;
  FingerprintTable<> verified_;  // The steps whose renamings agree, and the states at rest.
  std::vector<Checkpoints> checkpoints_;
  std::vector<std::optional<std::vector<Move>>> goals_;
  std::uint64_t executed_ = 0;
  std::vector<std::array<Id, 2>> calls_;
  std::vector<CallEffect> call_effects_;
  FingerprintTable<Id> known_calls_;  // Each is an index into `call_effects_`, or kNoId.
};

}  // namespace seedbed::exhaustive
