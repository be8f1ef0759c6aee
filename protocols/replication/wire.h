// What a replicated store's servers say to each other and to their monitor, and what they write
// down. An epoch is the time of one leader.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/ids.h"
#include "sim/base/shared_log.h"
#include "sim/interfaces/kv.h"

namespace seedbed::replication {

using Epoch = std::uint64_t;  // the first is 1
using Index = std::uint64_t;

/// In a log: of two, the one with more is the later.
struct Position {
  Epoch epoch = 0;
  Index index = 0;
  constexpr auto operator<=>(const Position&) const = default;
  constexpr void describe(auto& d) const { d("epoch", epoch)("index", index); }
};
/// "17@2"
std::string brief_text(const Position& position);

struct Entry {
  static constexpr auto kName = "Entry";
  Epoch epoch = 0;
  kv::Request request;  // of nobody: the epoch begins here
  constexpr bool opens() const { return !request.id.client; }
  constexpr bool operator==(const Entry&) const = default;
  constexpr void describe(auto& d) const { d("epoch", epoch)("request", request); }
};
/// "@2 n7#0 write k7=1", "@2 begins"
std::string brief_text(const Entry& entry);
using Entries = SharedLog<Entry>::Slice;

// Between the monitor and the servers.

/// Who leads; without a leader: follow nobody of an older epoch any more, and say what you have.
struct Beat {
  static constexpr auto kName = "Beat";
  Epoch epoch = 0;
  NodeId leader;
  constexpr void describe(auto& d) const { d("epoch", epoch)("leader", leader); }
};
struct Alive {
  static constexpr auto kName = "Alive";
  Epoch epoch = 0;
  bool leads = false;
  Position last;
  constexpr void describe(auto& d) const { d("epoch", epoch)("leads", leads)("last", last); }
};
/// To the leader: wait no more for this follower, as long as the epoch lasts.
struct Excuse {
  static constexpr auto kName = "Excuse";
  Epoch epoch = 0;
  NodeId follower;
  constexpr void describe(auto& d) const { d("epoch", epoch)("follower", follower); }
};

// Between the leader and its followers.

/// What comes after `before`.
struct Ship {
  static constexpr auto kName = "Ship";
  Epoch epoch = 0;
  Position before;
  Entries entries;
  Index commit = 0;
  std::uint64_t round = 0;  // of the leader's questions whether it still leads
  constexpr void describe(auto& d) const {
    d("epoch", epoch)("before", before)("entries", entries)("commit", commit)("round", round);
  }
};
/// The follower's log is the leader's up to `index`; or it does not fit, and may up to there.
struct Have {
  static constexpr auto kName = "Have";
  Epoch epoch = 0;
  bool fits = false;
  Index index = 0;
  std::uint64_t round = 0;
  constexpr void describe(auto& d) const {
    d("epoch", epoch)("fits", fits)("index", index)("round", round);
  }
};

// Reads that a follower answers.

/// Answer this one.
struct Forward {
  static constexpr auto kName = "Forward";
  kv::Request request;
  constexpr void describe(auto& d) const { d("request", request); }
};
/// Up to where must a log have come that is to answer this one?
struct HowFar {
  static constexpr auto kName = "HowFar";
  kv::RequestId id;
  Time started;  // It tells the follower's lives apart.
  constexpr void describe(auto& d) const { d("id", id)("started", started); }
};
struct ThisFar {
  static constexpr auto kName = "ThisFar";
  kv::RequestId id;
  Index index = 0;
  Time started;
  constexpr void describe(auto& d) const { d("id", id)("index", index)("started", started); }
};

// In a chain.

/// The monitor's to everybody: the servers from the head to the tail. `joins` follows the tail
/// until it has all that the tail has, and then is the tail itself, once it has shown so again.
struct Chain {
  static constexpr auto kName = "Chain";
  Epoch epoch = 0;
  std::vector<NodeId> servers;
  NodeId joins;
  bool operator==(const Chain&) const = default;
  constexpr void describe(auto& d) const { d("epoch", epoch)("servers", servers)("joins", joins); }
};
/// `whole`: it has what its predecessor had when this epoch began.
struct Here {
  static constexpr auto kName = "Here";
  Epoch epoch = 0;
  Position last;
  bool whole = false;
  constexpr void describe(auto& d) const { d("epoch", epoch)("last", last)("whole", whole); }
};
/// Your successor has this: go on from there.
struct Has {
  static constexpr auto kName = "Has";
  Epoch epoch = 0;
  Position last;
  constexpr void describe(auto& d) const { d("epoch", epoch)("last", last); }
};
/// What comes after `before`, of a log that ends with `end`.
struct Pass {
  static constexpr auto kName = "Pass";
  Epoch epoch = 0;
  Position before;
  Entries entries;
  Index end = 0;
  constexpr void describe(auto& d) const {
    d("epoch", epoch)("before", before)("entries", entries)("end", end);
  }
};
/// The tail has everything up to there.
struct Ack {
  static constexpr auto kName = "Ack";
  Epoch epoch = 0;
  Index index = 0;
  constexpr void describe(auto& d) const { d("epoch", epoch)("index", index); }
};
/// Am I still the tail? The monitor answers if that is so.
struct StillTail {
  static constexpr auto kName = "StillTail";
  Epoch epoch = 0;
  std::uint64_t round = 0;
  std::uint64_t life = 0;  // of the tail, whose rounds start again after a restart
  constexpr void describe(auto& d) const { d("epoch", epoch)("round", round)("life", life); }
};
struct YouAre {
  static constexpr auto kName = "YouAre";
  Epoch epoch = 0;
  std::uint64_t round = 0;
  std::uint64_t life = 0;  // of the tail, whose rounds start again after a restart
  constexpr void describe(auto& d) const { d("epoch", epoch)("round", round)("life", life); }
};

// Timers and tags.

struct Tick {
  static constexpr auto kName = "Tick";
  constexpr void describe(auto&) const {}
};
/// The leader's own disk has it.
struct Written {
  static constexpr auto kName = "Written";
  Position last;
  constexpr void describe(auto& d) const { d("last", last); }
};

// On disks.

/// A server follows nobody of an older epoch.
struct Promise {
  static constexpr auto kName = "Promise";
  Epoch epoch = 0;
  constexpr void describe(auto& d) const { d("epoch", epoch); }
};
/// The monitor's: who leads in the last epoch, if that is decided.
struct Choice {
  static constexpr auto kName = "Choice";
  Epoch epoch = 0;
  NodeId leader;
  constexpr void describe(auto& d) const { d("epoch", epoch)("leader", leader); }
};
/// The monitor's, by node id: the epoch in which a server was excused; 0 once it has caught up.
struct Excused {
  static constexpr auto kName = "Excused";
  std::vector<Epoch> in;
  constexpr void describe(auto& d) const { d("in", in); }
};

}  // namespace seedbed::replication
