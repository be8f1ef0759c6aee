// What goes wrong, as a scenario lists it: when, what, and whom. Everything here is data: fault.h
// has what each fault is, and the injector (injector.h) carries them out.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/command_line.h"
#include "sim/base/ids.h"
#include "sim/base/parameters.h"
#include "sim/base/rng.h"
#include "sim/base/time.h"
#include "sim/chaos/own_options.h"
#include "sim/world/direction.h"
#include "sim/world/latency.h"

namespace seedbed {

class World;

/// Whom a fault hits. A role that several nodes report means the highest term, then the lowest id.
struct Selector {
  enum class Kind : std::uint8_t {
    kNodes,     // listed by name
    kAll,       // every server
    kRole,      // the one node of a role: `leader`
    kRoleAll,   // every node of a role: `followers`
    kRandom,    // `count` servers, or a share; of a group or a role, if it names one
    kMinority,  // the largest random minority of the servers
    kMajority,  // the smallest random majority of the servers
    kSubject,   // `it`: the server at which the entry's `after` condition came true
    kList,      // all of `parts`; `nodes` has those that they name
  };
  Kind kind = Kind::kAll;
  std::vector<NodeId> nodes;
  std::string role;
  std::uint32_t count = 1;
  Probability share;  // kRandom: that part of them, rounded up, instead of a count
  std::vector<Selector> parts = {};
  /// For a role: the component that must have it. `nodes`, if there are any, limit the candidates.
  std::optional<ServiceId> component = {};
  bool is_exception = false;  // As a part, it keeps its nodes out of the list.

  static Selector of(std::vector<NodeId> nodes) {
    Selector these;
    these.kind = Kind::kNodes;
    these.nodes = std::move(nodes);
    return these;
  }
};

/// What a protocol adds to the faults: a request made of it from outside.
struct ProtocolAction {
  std::string_view name;  // its key in a scenario: "change_membership"
  std::string_view about;
  std::string_view source;
  std::string_view who;  // what the nodes that the key selects mean
  /// Asks it. Returns the nodes on which it took effect; none: the firing was skipped.
  std::vector<NodeId> (*act)(World& world, const std::vector<NodeId>& who) = nullptr;
  /// Whether an administrator would now see that the request has been carried out, or that it is
  /// refused by design. Only an action that has this function can persist.
  bool (*is_done)(const World& world, const std::vector<NodeId>& who) = nullptr;
  /// What it asks to be done to the voting members with the selected servers.
  enum class Members : std::uint8_t { kUnchanged, kAdded, kRemoved, kReplaced };
  Members members = Members::kUnchanged;
};

/// How the servers fall apart.
struct PartitionShape {
  enum class Kind : std::uint8_t {
    kGroups,
    kHalves,
    kRing,
    kMajorityRing,
    kBridge,
    kRandom,
    kMinorityThird,
  };
  Kind kind = Kind::kHalves;
  std::vector<std::vector<NodeId>> groups;  // kGroups; nodes in no group keep all their links
  std::vector<Selector> sides = {};  // They replace `groups` if only the run can tell their nodes.
};

/// Messages from one side to the other.
struct Link {
  Selector from;
  Selector to;
};

/// Which messages the weather hits: those from or to somebody, or those of links.
struct Scope {
  Selector who;
  std::optional<Link> link;
};

/// A bandwidth, in bits per second.
struct Rate {
  std::uint64_t bits = 0;
};

/// Some messages are held back.
struct HeldBack {
  Probability chance;
  Range<Duration> by;
};

/// "10x": how many times as much.
struct Factor {
  std::uint64_t permille = 1000;
};

namespace detail {
struct ChangedParameters {
  std::vector<std::optional<Value>> values;  // It is empty, or has an entry for each parameter.
  std::string text;                          // The same in YAML.
};
/// An entry of `network.links` whose ends follow the servers' roles.
struct MovingLink {
  std::size_t index = 0;
  Link ends;
};
}  // namespace detail

struct FaultInfo;

/// One fault as a scenario wrote it: its kind, its targets, its length and its options (fault.h).
struct Fault {
  const FaultInfo* info = nullptr;
  const ProtocolAction* action = nullptr;  // Of faults::kAction.

  // Each kind uses one of these four.
  Selector who;
  PartitionShape partition;
  Link link;
  Scope on;

  std::string only;                                       // The only message type affected.
  detail::Direction direction = detail::Direction::kAny;  // It narrows `only`.

  std::optional<Range<Duration>> lasts;  // `for:`. Without it, the fault lasts until `duration`.
  std::optional<Latency> lasts_law;      // If `for:` is a distribution, `lasts` is its mean.
  /// The fault continues after `duration`. An action is repeated until it is done.
  bool persists = false;

  detail::OwnOptions own = {};
};

/// The role of a process that came back from a crash with nothing, and asks the others what it
/// knew: until they have told it, it counts as one that is down.
inline constexpr std::string_view kRecovering = "recovering";

/// One entry of `chaos:`.
struct ChaosEntry {
  std::string id;            // `id:`; names the entry's random stream
  std::uint64_t stream = 0;  // hash of the id, or of the content and a counter
  std::optional<Time> at;    // once,
  Duration spread;           // up to so much later, drawn; or:
  Range<Duration> every;     // again and again, a draw apart,
  Time from;                 // between these two
  Time until = Time::never();
  bool keeps_majority = false;  // `keep: majority`: stops nobody whom a majority needs
  bool keeps_two_thirds = false;  // `keep: two_thirds`: nobody whom more than two thirds need
  std::vector<Fault> one_of;  // one of these, drawn; a plain entry has one
  std::string text;           // as written, for people
  std::optional<Latency> every_law;  // `every:`, by a law; `every` is its mean
  std::string after;                 // or: once, when this condition holds first
  /// With `after` and `every`: after each wait, it fires when the condition next holds.
  bool repeats_after() const { return !after.empty() && every.max > Duration{}; }
  std::string ends_after;  // Its faults end early when this condition holds.
  /// `gap:`. The first fault begins at `from`, and `every` counts from the end of the previous one.
  bool alternates = false;
  /// `churn:`. From `from` on, its fault hits each of its nodes alone, after each such session.
  std::optional<Latency> session;
  bool is_generated = false;  // A swarm drew it, so it may well affect no node.
  /// After each wait, `after` must hold this many times. The entry fires at the last of them.
  Range<std::int64_t> occurrence = {1, 1};
  /// If it is not 0, the entry is a step of that episode, and `at` counts from the previous step.
  std::uint32_t episode = 0;
  Duration wait = 5_s;  // How long such a step waits for `after`.
  /// The firings that do nothing, counted from 1. All others stay as they are.
  std::vector<std::uint32_t> skip;
  std::string stream_text;  // If it is not empty, it determines `stream` in place of `text`.
  /// Together with the seed, it selects the random numbers of each fault, in place of `stream`.
  std::optional<std::uint64_t> draws = {};
};

using ChaosPlan = std::vector<ChaosEntry>;

}  // namespace seedbed
