// The guarantees of a leaderless store, checked after each event on the server that handled it.
#pragma once

#include <map>
#include <span>
#include <string_view>
#include <vector>

#include "protocols/quorum_store/server.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::quorum_store {

/// The writes that each write had seen, tracked independently of the replicas' version vectors.
class CausalPasts {
 public:
  /// Whether the server has coordinated a write or changed a replica since `learn`.
  bool has_changed(NodeId n, const Server& s) {
    return seen_[n].wrote != s.wrote().dot || seen_[n].key != s.wrote().key ||
           seen_[n].change != s.changed().number;
  }
  void learn(NodeId n, const Server& s);

  bool knew(Key key, const causality::Dot& write, const causality::Dot& earlier) const;
  causality::Dots past(Key key, const causality::Dot& write) const;
  /// The writes that directly replaced this one.
  std::span<const causality::Dot> successors(Key key, const causality::Dot& write) const;

 private:
  struct Write {
    causality::Dots past;
    std::vector<causality::Dot> predecessors;
    std::vector<causality::Dot> successors;
  };
  struct Seen {
    causality::Dot wrote;
    Key key = 0;
    std::uint64_t change = 0;
  };
  PerNode<Seen> seen_;
  std::map<std::pair<Key, causality::Dot>, Write> writes_;
  SEEDBED_IDENTITY(2);
};

/// W servers have each acknowledged write or a successor of it.
class CopiesKept {
 public:
  static constexpr std::string_view kName = "copies_kept";
  static constexpr std::string_view kVacuousIf = "no write was acknowledged";
  bool concerned(NodeId n, const Server& s) {
    return seen_[n].dot != s.acknowledged().dot || seen_[n].key != s.acknowledged().key;
  }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  PerNode<Server::Wrote> seen_;
  SEEDBED_IDENTITY(1);
};

/// A version is never discarded in favour of one that it replaced.
class LaterWins {
 public:
  static constexpr std::string_view kName = "later_wins";
  static constexpr std::string_view kVacuousIf = "no write replaced another";
  static std::string_view waived_by(const Parameters& p) {
    const bool clocks_decide =
        p.resolve == Resolve::kLatest && p.timestamps == Timestamps::kWallClock;
    return clocks_decide ? "`timestamps: wall_clock` does not guarantee it" : "";
  }
  bool concerned(NodeId n, const Server& s) { return pasts_.has_changed(n, s); }
  void after(const Servers<Server>&, NodeId n, const Server& s, Report& report);

 private:
  CausalPasts pasts_;
  SEEDBED_IDENTITY(1);
};

/// No sibling of a key has replaced another one.
class SiblingsAreConcurrent {
 public:
  static constexpr std::string_view kName = "siblings_are_concurrent";
  static constexpr std::string_view kVacuousIf = "no key was written";
  bool concerned(NodeId n, const Server& s) { return pasts_.has_changed(n, s); }
  void after(const Servers<Server>&, NodeId n, const Server& s, Report& report);

 private:
  CausalPasts pasts_;
  SEEDBED_IDENTITY(1);
};

/// A version that a server has deleted does not reappear on that server. If timestamps resolve
/// conflicts, a tombstone also deletes the older versions that its coordinator had never seen.
class StaysDeleted {
 public:
  static constexpr std::string_view kName = "stays_deleted";
  static constexpr std::string_view kVacuousIf = "no key was deleted";
  bool concerned(NodeId n, const Server& s) { return pasts_.has_changed(n, s); }
  void after(const Servers<Server>&, NodeId n, const Server& s, Report& report);

 private:
  struct Deletion {
    causality::Dot dot;
    Stamp stamp;
  };
  struct Deleted {
    std::vector<Deletion> deletions;
    Stamp latest;              // No deletion has a later timestamp.
    causality::Dots replaced;  // It includes the past of every deletion, and saves searching them.
  };
  void forget_unsynced(NodeId n, const Server& s);

  CausalPasts pasts_;
  PerNode<std::uint32_t> incarnations_;
  PerNode<std::map<Key, Deleted>> deleted_;
  SEEDBED_IDENTITY(3);
};

/// At the end, all replicas of a key have the same versions.
class ReplicasAgree {
 public:
  static constexpr std::string_view kName = "replicas_agree";
  static constexpr std::string_view kVacuousIf = "no two live servers replicate the same key";
  bool concerned(NodeId, const Server&) { return false; }
  void after(const Servers<Server>&, NodeId, const Server&, Report&) {}
  void eventually(const Servers<Server>& servers, Report& report);
};

}  // namespace seedbed::quorum_store
