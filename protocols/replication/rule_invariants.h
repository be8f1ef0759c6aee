// The rules that the replicated store's guarantees depend on. Each compares what a server believes
// with the disks of the others, so a bug shows before a failover turns it into a lost write.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "protocols/replication/chain.h"
#include "protocols/replication/chain_monitor.h"
#include "protocols/replication/monitor.h"
#include "protocols/replication/server.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::replication {

/// What a server believes about its own disk and about the other servers is true.
class BeliefsAreTrue {
 public:
  static constexpr std::string_view kName = "beliefs_are_true";
  static constexpr std::string_view kVacuousIf = "no leader with followers committed an entry";
  void after(const Servers<Server>& servers, NodeId n, const Server& s, Report& report);
  void after(const Servers<Monitor>& servers, NodeId, const Monitor& s, Report& report);

 private:
  struct Seen {
    std::uint32_t incarnation = 0;
    Epoch epoch = 0;
    Index commit = 0;
    Index highest_commit = 0;  // The maximum over all its incarnations.
    std::uint64_t round = 0;
    bool alone = false;
    Time last_commit;  // On the server's clock; the start of its epoch counts as a commit.
    SharedLog<Entry> applied;
    kv::Store store;  // The result of `applied`.
  };
  static void check_leader(const World& world, NodeId n, const Server& s, Report& report);
  static void check_commit(const World& world, NodeId n, const Server& s, Report& report);
  static void check_reads(NodeId n, const Server& s, const Seen& seen, Report& report);
  void check_store(NodeId n, const Server& s, Seen& seen, Report& report);

  PerNode<Seen> seen_;
  SharedLog<Entry> committed_;
  Choice choice_;
  std::vector<Epoch> excused_;
  std::uint32_t monitor_incarnation_ = 0;
  std::uint64_t events_ = 0;
};

/// At the end, all live servers follow one leader, have its log, and are in sync.
class CaughtUp {
 public:
  static constexpr std::string_view kName = "caught_up";
  static constexpr std::string_view kVacuousIf = "the servers form a chain";
  static void when_settled(const Servers<Server>& servers, Report& report);
};

/// Every entry that a chain server has committed is on the disk of every member, also after a
/// repair.
class ChainKeepsCommits {
 public:
  static constexpr std::string_view kName = "chain_keeps_commits";
  static constexpr std::string_view kVacuousIf = "no chain committed an entry";
  void after(const Servers<ChainServer>& servers, NodeId n, const ChainServer& s, Report& report);

 private:
  void check_members(const World& world, Report& report) const;

  SharedLog<Entry> committed_;
  Epoch epoch_ = 0;
};

/// At the end, every live server is in the chain and has committed the head's log.
class ChainIsWhole {
 public:
  static constexpr std::string_view kName = "chain_is_whole";
  static constexpr std::string_view kVacuousIf = "the servers do not form a chain";
  static void when_settled(const Servers<ChainServer>& servers, Report& report);
};

}  // namespace seedbed::replication
