// The guarantees of a replicated store, checked after each event on the server that handled it.
#pragma once

#include <algorithm>
#include <string_view>

#include "protocols/replication/chain.h"
#include "protocols/replication/server.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::replication {

/// An acknowledged write is in the log of every later leader.
class AcknowledgedIsKept {
 public:
  static constexpr std::string_view kName = "acknowledged_is_kept";
  static constexpr std::string_view kVacuousIf = "no leader acknowledged an entry";
  static std::string_view waived_by(const Parameters& p) {
    if (p.waits_for == Waits::kOne && !p.failover_quorum) {
      return "`failover_quorum: false` does not guarantee it";
    }
    return p.waits_for == Waits::kNobody ? "`waits_for: nobody` does not guarantee it" : "";
  }
  void be_strict() { strict_ = true; }
  bool concerned(NodeId, const Server& s) {
    return s.leads() && (s.epoch() > epoch_ || acknowledged(s) > kept_.last_index());
  }
  void after(const Servers<Server>&, NodeId n, const Server& s, Report& report);

 private:
  /// It exceeds `guaranteed()` while the leader has fallen back to asynchronous replication.
  static Index acknowledged(const Server& s) {
    const bool may_fall_back = s.parameters().fall_back != Duration{} && s.serves();
    return may_fall_back ? std::max(s.commit(), s.guaranteed()) : s.guaranteed();
  }

  bool strict_ = false;
  SharedLog<Entry> kept_;
  Epoch epoch_ = 0;  // The last epoch whose leader has been checked.
  SEEDBED_IDENTITY(3);
};

/// The entries that a follower has confirmed match its leader's log.
class FollowersFollow {
 public:
  static constexpr std::string_view kName = "followers_follow";
  static constexpr std::string_view kVacuousIf = "no follower confirmed an entry to its leader";
  bool concerned(NodeId n, const Server& s) { return seen_[n] != s.confirmed(); }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  PerNode<Position> seen_;
  SEEDBED_IDENTITY(1);
};

/// A server that has seen a new epoch rejects older leaders.
class EpochsKept {
 public:
  static constexpr std::string_view kName = "epochs_kept";
  static constexpr std::string_view kVacuousIf = "no follower confirmed an entry to its leader";
  bool concerned(NodeId n, const Server& s) {
    return seen_[n].promised != s.epoch() || seen_[n].confirmed != s.confirmed();
  }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  struct Seen {
    std::uint32_t incarnation = 0;
    Epoch promised = 0;
    Position confirmed;
  };
  PerNode<Seen> seen_;
  SEEDBED_IDENTITY(1);
};

/// A chain server's log is a prefix of its predecessor's: the paper's Update Propagation Invariant.
class ChainOrder {
 public:
  static constexpr std::string_view kName = "chain_order";
  static constexpr std::string_view kVacuousIf = "no entry passed down a chain";
  bool concerned(NodeId n, const ChainServer& s) {
    return s.is_whole() && (seen_[n].epoch != s.epoch() || seen_[n].index < s.log().last_index());
  }
  void after(const Servers<ChainServer>& servers, NodeId n, const ChainServer& s, Report& report);

 private:
  PerNode<Position> seen_;  // Each log has been compared up to this position.
  SEEDBED_IDENTITY(1);
};

/// At the end, every server has all writes that the leader has acknowledged.
class ReplicasAgree {
 public:
  static constexpr std::string_view kName = "replicas_agree";
  static constexpr std::string_view kVacuousIf = "no leader has a follower at the end";
  bool concerned(NodeId, const Server&) { return false; }
  void after(const Servers<Server>&, NodeId, const Server&, Report&) {}
  void eventually(const Servers<Server>& servers, Report& report);
};

}  // namespace seedbed::replication
