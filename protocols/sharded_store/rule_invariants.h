// The rules that the shard invariants rely on, and what must be finished after the recovery phase.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "protocols/sharded_store/invariants.h"

namespace seedbed::sharded_store {

/// A server's configuration and holdings follow from its disk, so a restart does not change them.
/// No message leaves before the writes that precede it are synced.
class MemoryMatchesDisk {
 public:
  static constexpr std::string_view kName = "memory_matches_disk";
  static constexpr std::string_view kVacuousIf = "no server received a configuration";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  struct Held {
    Shard shard = 0;
    Epoch since = 0;
    Epoch giving_since = 0;
    NodeId to;
    LastKey last;
    bool operator==(const Held&) const = default;
  };
  struct State {
    std::uint32_t incarnation = 0;
    Epoch epoch = 0;
    std::uint64_t journal_end = 0;
    std::vector<Held> holdings;
    bool is_on_disk = false;  // The configuration has been compared with the disk's.
  };
  static std::vector<Held> holdings_of(const Server& s);

  Changes changes_;
  PerNode<State> states_;
};

/// The coordinator changes the membership as requested. A server hands off the shards that its
/// configuration assigns to others, and retries each Move until it is acknowledged.
class MoveRules {
 public:
  static constexpr std::string_view kName = "move_rules";
  static constexpr std::string_view kVacuousIf = "no shard moved";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);

 private:
  struct Giver {
    std::uint32_t incarnation = 0;
    Epoch epoch = 0;
    std::vector<std::uint32_t> members;
    FlatMap<Shard, std::uint32_t> silent_beats;  // heartbeats since the last Move of each shard
  };
  static void check_request(const ChangeMembers& m, const Giver& before, const Server& s,
                            Report& report);
  static void check_repeats(const Servers<Server>& servers, NodeId n, Giver& giver, Report& report);

  Changes changes_;
  PerNode<Giver> givers_;
};

/// After the recovery phase, every server knows the last configuration and holds only what it owns.
class CaughtUp : public AfterRebalancing {
 public:
  static constexpr std::string_view kName = "caught_up";
  static constexpr std::string_view kVacuousIf = "the coordinator is down";
  void when_settled(const Servers<Server>& servers, Report& report) const;
};

}  // namespace seedbed::sharded_store
