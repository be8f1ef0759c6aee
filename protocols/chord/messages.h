// What Chord nodes say to each other: the remote procedure calls of Stoica et al. 2003, Figures 5
// and 6, each as a question and an answer.
#pragma once

#include <cstdint>
#include <vector>

#include "protocols/chord/identifiers.h"
#include "sim/base/ids.h"
#include "sim/interfaces/lookup.h"

namespace seedbed::chord {

using LookupNumber = std::uint32_t;  // of its origin's lookups

// --- find_successor, recursive: whoever has it passes it on

struct Find {
  static constexpr auto kName = "Find";
  Id key = 0;
  NodeId origin;
  LookupNumber number = 0;
  std::uint32_t hops = 0;
};
struct Found {
  LookupNumber number = 0;
  NodeId owner;
  std::uint32_t hops = 0;
};

// --- find_successor, iterative: the origin asks one after the other

/// Whom would you ask next? `skip`: the first so many of them did not answer.
struct AskNext {
  static constexpr auto kName = "AskNext";
  Id key = 0;
  LookupNumber number = 0;
  std::uint32_t skip = 0;
};
struct Next {
  LookupNumber number = 0;
  std::uint32_t skip = 0;
  NodeId node;  // nobody: there is none left, or this is no member itself
  bool is_owner = false;
};
/// Are you there? A lookup number, or 0 for the successor that has its predecessor checked.
struct Ping {
  static constexpr auto kName = "Ping";
  LookupNumber number = 0;
};
struct Pong {
  LookupNumber number = 0;
};

// --- the ring

enum class Why : std::uint8_t {
  kStabilize,  // it is the first of my successor list
  kCandidate,  // my successor has it for its predecessor
  kJoin,       // it is to be my successor, or (corrected) my predecessor
};
constexpr std::string_view name_of(Why w) {
  constexpr std::string_view kNames[] = {"stabilize", "candidate", "join"};
  return kNames[static_cast<std::uint8_t>(w)];
}
struct GetState {
  Why why = Why::kStabilize;
};
struct State {
  Why why = Why::kStabilize;
  NodeId predecessor;
  std::vector<NodeId> successors;  // as many of them as who asked has a use for
};
/// I think that I might be your predecessor.
struct Notify {};
/// I leave; between you two there will be nobody (section IV.E.4).
struct Leaving {
  NodeId predecessor;
  std::vector<NodeId> successors;
};

// --- blocks

struct Store {
  static constexpr auto kName = "Store";
  LookupNumber number = 0;
  lookup::Key key = 0;
  constexpr void describe(auto& d) const { d("number", number)("key", key); }
  std::size_t carried_values() const { return 1; }
};
struct Fetch {
  static constexpr auto kName = "Fetch";
  LookupNumber number = 0;
  lookup::Key key = 0;
};
/// To either: `there` it is.
struct Served {
  static constexpr auto kName = "Served";
  LookupNumber number = 0;
  bool there = false;
  bool is_fetched = false;  // It affects only the size, so digests and traces omit it.
  constexpr void describe(auto& d) const {
    d("number", number)("there", there);
    if (std::is_constant_evaluated()) d("is_fetched", is_fetched);
  }
  std::size_t carried_values() const { return there && is_fetched; }
};
/// Have a copy of these.
struct Replicate {
  std::vector<lookup::Key> keys;
  std::size_t carried_values() const { return keys.size(); }
};

// --- timers

struct StabilizeTimer {
  static constexpr auto kName = "StabilizeTimer";
};
struct FixFingersTimer {
  static constexpr auto kName = "FixFingersTimer";
};
struct CheckPredecessorTimer {
  static constexpr auto kName = "CheckPredecessorTimer";
};
struct ReplicateTimer {
  static constexpr auto kName = "ReplicateTimer";
};
struct LookUpTimer {
  static constexpr auto kName = "LookUpTimer";
};
/// A node that is no member yet tries to become one, again.
struct JoinTimer {};
/// No answer to what a lookup asked.
struct Overdue {
  LookupNumber number = 0;
};
/// What scripts ask for: tell the successor.
struct NotifyNow {};
/// And: ask the successor, now, and no more often for it.
struct StabilizeNow {};

}  // namespace seedbed::chord
