// What the sharded store promises about its shards, checked after each event on the server that it
// touched. Each looks only when a server's shards have changed.
#pragma once

#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/sharded_store/server.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::sharded_store {

/// Whether what a server holds or knows is not what it was when it was last looked at.
class Changes {
 public:
  bool any(NodeId n, const Server& s) {
    return std::exchange(seen_[n], s.changes()) != s.changes();
  }

 private:
  PerNode<std::uint64_t> seen_;
};

/// An epoch names one configuration: that of the coordinator may still be lost with it, but whoever
/// else has one was told by a coordinator that remembers it.
class OneConfiguration {
 public:
  static constexpr std::string_view kName = "one_configuration";
  static constexpr std::string_view kVacuousIf = "no server received a configuration";
  bool concerned(NodeId n, const Server& s) { return n != kCoordinator && changes_.any(n, s); }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  Changes changes_;
  std::map<Epoch, Configuration> known_;
};

/// At most one server answers for a shard, and nobody is given one that it has.
class OneOwner {
 public:
  static constexpr std::string_view kName = "one_owner";
  static constexpr std::string_view kVacuousIf = "no server held a shard";
  bool concerned(NodeId n, const Server& s) { return changes_.any(n, s); }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  struct Held {
    std::uint32_t incarnation = 0;
    std::map<Shard, std::pair<Epoch, LastKey>> stays;  // since when; without what it gives away
  };
  void given_twice(NodeId n, const Held& before, const Held& now, Report& report) const;
  static void share_keys(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

  Changes changes_;
  PerNode<Held> held_;
  std::map<Shard, NodeId> owner_;  // whoever was the last to answer for it
};

/// What is taken is what was given: values, and which requests were executed.
class MovedWhole {
 public:
  static constexpr std::string_view kName = "moved_whole";
  static constexpr std::string_view kVacuousIf = "no shard moved";
  bool concerned(NodeId n, const Server& s) { return changes_.any(n, s); }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  using MoveId = std::pair<Shard, Epoch>;
  using Image = std::vector<kv::Record>;
  static void compare(NodeId n, Shard shard, const Holding& taken, const std::vector<Image>& given,
                      Report& report);

  /// After a crash the giver has forgotten which reads it has answered, which it may: then there
  /// are two images.
  struct Given {
    bool taken = false;  // and compared
    std::vector<Image> images;
    NodeId sender = {};
  };
  void forget_unsynced(NodeId n, const Server& s);

  Changes changes_;
  PerNode<std::uint32_t> incarnations_;
  std::map<MoveId, Given> moves_;
};

/// Every key is in one range of some server, or in two while it moves. Of what is not placed by
/// ranges, `shard_kept` says the same.
class Covers {
 public:
  static constexpr std::string_view kName = "covers";
  static constexpr std::string_view kVacuousIf = "no shard is a range of keys";
  bool concerned(NodeId n, const Server& s) {
    return s.parameters().by_range() && changes_.any(n, s);
  }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  struct Span {
    Shard first = 0;
    kv::Key last = 0;
    constexpr auto operator<=>(const Span&) const = default;
  };
  Changes changes_;
  std::map<NodeId, std::vector<Span>> held_;  // by whom, also while he is down
};

/// Nobody forgets a shard before somebody else has it.
class ShardKept {
 public:
  static constexpr std::string_view kName = "shard_kept";
  static constexpr std::string_view kVacuousIf =
      "no shard was placed by hash (see `covers` for ranges)";
  bool concerned(NodeId n, const Server& s) {
    return !s.parameters().by_range() && changes_.any(n, s);
  }
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  struct Held {
    std::uint32_t incarnation = 0;
    std::map<Shard, Epoch> since;
  };
  Changes changes_;
  PerNode<Held> held_;
  std::map<Shard, Epoch> taken_;  // its last move that has reached its receiver
};

/// The base of the invariants about the end of a run. Load reports lag behind the clients, so the
/// coordinator may split or merge a range too late for the servers to follow.
class AfterRebalancing {
 public:
  bool concerned(NodeId n, const Server& s) const {
    return n == kCoordinator && s.parameters().by_range() && s.epoch() != epoch_;
  }
  void after(const Servers<Server>& servers, NodeId, const Server& s, Report&) {
    constexpr std::int64_t kBeatsToFollow = 4;  // to learn of it, split, move, and merge
    epoch_ = s.epoch();
    done_by_ = servers.world().now() + s.parameters().heartbeat * kBeatsToFollow;
  }

 protected:
  /// If so, it reports that the run cannot be decided.
  bool is_rebalancing(const Servers<Server>& servers, Report& report) const {
    if (servers.world().now() >= done_by_) return false;
    report.skip("the ranges changed shortly before the end of the run");
    return true;
  }

 private:
  Epoch epoch_ = 0;
  Time done_by_;
};

/// In the end each shard is where the last configuration wants it, if everybody is up.
class Settled : public AfterRebalancing {
 public:
  static constexpr std::string_view kName = "settled";
  static constexpr std::string_view kVacuousIf = "there is no shard";
  void eventually(const Servers<Server>& servers, Report& report);
};

}  // namespace seedbed::sharded_store
