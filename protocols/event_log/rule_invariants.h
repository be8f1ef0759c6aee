// The rules that the guarantees of an event log rest on, and its liveness. These invariants fail as
// soon as a rule is broken, without the further faults that would turn that into a lost record.
// Those about brokers are in broker_invariants.cpp, the others in consumer_invariants.cpp.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "protocols/event_log/invariants.h"
#include "protocols/event_log/node.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::event_log {

/// The replicas that each broker would recover from its disk, whether it is up or down.
class DurableReplicas {
 public:
  const std::vector<Partition>& of(const World& world, NodeId broker, std::uint32_t partitions);

 private:
  struct Disk {
    std::uint64_t steps = 0;
    std::vector<Partition> partitions;
  };
  PerNode<Disk> disks_;
};

/// When no write is in flight, a node's disk holds what its memory does. While one is in flight,
/// the node's messages wait for it.
class MemoryMatchesDisk {
 public:
  static constexpr std::string_view kName = "memory_matches_disk";
  static constexpr std::string_view kVacuousIf = "no node started";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  std::string_view difference(const World& world, NodeId n, const Node& node);

  DurableReplicas disks_;
};

/// A committed record is on the disk of every in-sync replica, and there are enough of those. Only
/// committed records are confirmed or shown to consumers.
class CommittedIsReplicated : public NeedsCleanElections {
 public:
  static constexpr std::string_view kName = "committed_is_replicated";
  static constexpr std::string_view kVacuousIf = "no record was committed";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  struct Extent {
    Offset end = 0;
    Offset watermark = 0;
  };
  void check_leader(const World& world, NodeId n, const Node& node, std::uint32_t p, Extent before,
                    Report& report);
  void check_cut(const World& world, NodeId n, const Node& node, std::uint32_t p, Report& report);
  void check_producer(const Servers<Node>& servers, NodeId n, Report& report);
  bool is_on_disk(const World& world, NodeId n, std::uint32_t p, Offset offset);
  void expect_on_disk(const World& world, ServerSet replicas, std::uint32_t p, Offset offset,
                      Report& report);

  DurableReplicas disks_;
  PerNode<std::vector<Extent>> extents_;    // By partition, after the node's previous event.
  std::vector<SharedLog<Record>> commits_;  // By partition.
  std::vector<Placement> placements_;       // After the controller's previous event.
  std::set<MessageId> confirmable_;
  std::map<kv::RequestId, MessageId> requests_;
};

/// The controller replaces leaders only by eligible replicas, and under new
/// epochs. Brokers act on the newest metadata that they have ever had.
class LeadersAreValid {
 public:
  static constexpr std::string_view kName = "leaders_are_valid";
  static constexpr std::string_view kVacuousIf = "no broker had metadata";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  static std::string_view flaw_in_change(const Placement& before, const Placement& now,
                                         const Parameters& parameters);

  std::vector<Placement> placements_;  // After the controller's previous event.
  PerNode<std::uint64_t> versions_;    // The lowest that the node may act on.
};

/// The members of a group share its partitions evenly, read only those, and commit only records
/// that they have processed. A member that does not poll in time leaves its group.
class AssignmentsAreValid {
 public:
  static constexpr std::string_view kName = "assignments_are_valid";
  static constexpr std::string_view kVacuousIf = "no consumer joined a group";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  static void check_controller(const Servers<Node>& servers, const Node& node, Report& report);
  void check_consumer(const Servers<Node>& servers, NodeId n, const Consumer& consumer,
                      Report& report);

  PerNode<std::uint64_t> generations_;
};

/// In the end, every replica has caught up, and every group has processed every record.
class AllProcessed {
 public:
  static constexpr std::string_view kName = "all_processed";
  static constexpr std::string_view kVacuousIf = "no consumer had a record to process";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report&);
  void when_settled(const Servers<Node>& servers, Report& report);

 private:
  /// Something that should have finished by the end of the run.
  struct Leftover {
    std::string shape;
    NodeId node;
    std::string message;
  };
  static std::optional<Leftover> leftover_of_node(const Servers<Node>& servers, NodeId n,
                                                  const Node& node);
  std::optional<Leftover> leftover_of_group(const Servers<Node>& servers, std::uint32_t g,
                                            Report& report);

  Time published_at_;
  Time worked_at_;
  std::map<std::pair<std::uint32_t, std::uint32_t>, Position> commits_;  // By group and partition.
  /// The partitions in which a consumer could not find the exact point of divergence after an
  /// unclean election. As in Kafka, it may then skip records.
  std::set<std::uint32_t> ambiguous_;
};

}  // namespace seedbed::event_log
