// Describes each event in terms that apply to every protocol. Tactics wait for these cues.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/run/adversary/field_watch.h"
#include "sim/run/adversary/random.h"
#include "sim/run/run.h"

namespace seedbed::adversary {

enum class Cue : std::uint8_t {
  kTime,          // No event is this cue, so only the deadline ends the wait.
  kLeads,         // A server has taken the protocol's first role, or kept it in a new epoch.
  kChanges,       // The role or the epoch of a server has changed.
  kField,         // The described field that this run watches has changed at a server.
  kBoots,         // A server has started.
  kHandles,       // A server has handled a message or a timer.
  kRare,          // The same, with a chance that is higher for kinds of events that are rare.
  kUnsynced,      // The same, and it has writes that are not synced yet.
  kRequested,     // A server has handled a message from a client.
  kAcknowledged,  // An operation has succeeded.
  // The remaining cues follow from the adversary's own moves.
  kSplits,       // It has partitioned the network.
  kHolds,        // A hold or a replay has caught its first message.
  kReleases,     // It has sent the kept messages on their way.
  kLateMessage,  // A server has handled one of those.
  kActs,     // It is about to call an action, so a fault on this cue meets the action's messages.
  kDamages,  // It has damaged a disk.
};

inline bool follows_move(Cue cue) { return cue >= Cue::kSplits; }

/// What one event, or one move of the adversary, meant.
struct EventCues {
  NodeId server;  // The server that handled the event, or the subject of the move.
  const PayloadType* type = nullptr;
  std::string_view role = {};           // That of the server after the event.
  bool leads = false;                   // That is the first role.
  std::uint32_t cues = 0;               // One bit for each Cue.
  std::optional<kv::Key> written = {};  // The key of an acknowledged operation that is not a read.

  bool is(Cue cue) const { return (cues >> static_cast<std::uint32_t>(cue) & 1) != 0; }
  void add(Cue cue) { cues |= 1U << static_cast<std::uint32_t>(cue); }
};

class CueDetector {
 public:
  explicit CueDetector(const Run& run);

  /// Turns on the cue kField, which has a cost for every event. The seed selects the field.
  void watch_field(std::uint64_t seed) { field_.emplace(servers_.size(), seed); }
  /// This fault has just released the messages that it kept.
  void expect_late_messages(const FaultRecord& fault);
  /// An action has just been called.
  void expect_action(Time now) { acted_at_ = now; }
  EventCues see(const World& world, const Step& step, Random& random);

  /// The types that servers have handled so far, each listed once however frequent it is.
  const std::vector<const PayloadType*>& types() const { return types_; }
  /// Those of them that another server sent.
  const std::vector<const PayloadType*>& messages() const { return messages_; }
  /// Those that servers have sent when they handled an action.
  const std::vector<const PayloadType*>& caused_by_actions() const { return caused_; }
  /// The last server that led before the one that has most recently begun to, or nobody.
  NodeId former_leader() const { return former_leader_; }

 private:
  struct Seen {
    std::string_view role;
    std::uint64_t epoch = 0;
  };
  bool is_rare(std::uint64_t kind, Random& random);
  bool is_late(NodeId from, NodeId to, const PayloadType& type);
  void note_type(const World& world, const PayloadType& type);

  std::string_view leading_role_;
  NodeId latest_leader_;
  NodeId former_leader_;
  std::vector<Seen> servers_;
  std::optional<FieldWatch> field_;
  std::size_t acknowledged_ = 0;
  std::array<std::uint32_t, 512> counts_{};  // By the hash of a kind of event.
  std::uint64_t events_ = 0;
  std::uint64_t kinds_ = 0;
  std::vector<const PayloadType*> types_;
  std::vector<const PayloadType*> messages_;
  std::vector<const PayloadType*> caused_;
  Time acted_at_ = Time::never();
  std::shared_ptr<const Fault> released_;
  std::uint64_t late_messages_ = 0;  // Those of `released_` that have not arrived yet.
};

}  // namespace seedbed::adversary
