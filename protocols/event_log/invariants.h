// The guarantees of the event log, checked after each event on the node that handled it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "protocols/event_log/node.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::event_log {

/// The committed records of each partition, collected from its leaders.
class CommittedLogs {
 public:
  /// Copies the new records below the watermark of `leader`.
  void follow(const Node& leader, std::uint32_t partition);
  /// Copies the new records up to `end`.
  void follow(const Node& leader, std::uint32_t partition, Offset end);
  const SharedLog<Record>& operator[](std::uint32_t partition) {
    if (partition >= logs_.size()) logs_.resize(partition + 1);
    return logs_[partition];
  }

 private:
  std::vector<SharedLog<Record>> logs_;
};

/// The base of the invariants that assume that a committed record stays committed.
struct NeedsCleanElections {
  static std::string_view waived_by(const Parameters& p) {
    return p.unclean_election ? "`unclean_election: true` does not guarantee it" : "";
  }
};

/// An acknowledged record is in the log of every later leader.
class AcknowledgedIsKept {
 public:
  static constexpr std::string_view kName = "acknowledged_is_kept";
  static constexpr std::string_view kVacuousIf = "no record was acknowledged";
  static std::string_view waived_by(const Parameters& p) {
    return p.acks_all() ? NeedsCleanElections::waived_by(p)
                        : "`acks: 0` and `acks: 1` do not guarantee it";
  }
  bool concerned(NodeId, const Node& node) const { return node.broker() != nullptr; }
  void after(const Servers<Node>&, NodeId n, const Node& node, Report& report);

 private:
  CommittedLogs acknowledged_;
  std::map<std::uint32_t, Epoch> newest_;  // by partition
};

/// All replicas have the same records below their watermarks.
class SameBelowWatermark : public NeedsCleanElections {
 public:
  static constexpr std::string_view kName = "same_below_watermark";
  static constexpr std::string_view kVacuousIf = "no record was committed";
  bool concerned(NodeId, const Node& node) const { return node.broker() != nullptr; }
  void after(const Servers<Node>&, NodeId n, const Node& node, Report& report);

 private:
  CommittedLogs committed_;
  PerNode<std::vector<Offset>> seen_;  // by partition
};

/// A partition has each record of a producer once, in sequence order.
class InOrder {
 public:
  static constexpr std::string_view kName = "in_order";
  static constexpr std::string_view kVacuousIf = "no record was committed";
  static std::string_view waived_by(const Parameters& p) {
    return p.is_idempotent() ? NeedsCleanElections::waived_by(p)
                             : "it requires `idempotence: true` and `acks: all`";
  }
  bool concerned(NodeId, const Node& node) const { return node.broker() != nullptr; }
  void after(const Servers<Node>&, NodeId n, const Node& node, Report& report);

 private:
  CommittedLogs committed_;
  std::map<std::uint32_t, Offset> seen_;  // by partition
  /// The last sequence number, by partition and producer.
  std::map<std::pair<std::uint32_t, std::uint64_t>, std::uint64_t> last_;
};

/// Only the owner of a partition in the current generation commits its offset.
class OneReader {
 public:
  static constexpr std::string_view kName = "one_reader";
  static constexpr std::string_view kVacuousIf = "no consumer committed an offset";
  bool concerned(NodeId, const Node& node) const {
    return node.coordinator() != nullptr && node.coordinator()->last_commit().count != seen_;
  }
  void after(const Servers<Node>&, NodeId n, const Node& node, Report& report);

 private:
  std::uint64_t seen_ = 0;  // The coordinator's count starts again at 0 when it restarts.
};

/// A group has processed every record below its committed offsets.
class WorkedOn : public NeedsCleanElections {
 public:
  static constexpr std::string_view kName = "worked_on";
  static constexpr std::string_view kVacuousIf = "no consumer committed an offset";
  bool concerned(NodeId, const Node& node) const { return node.producer() == nullptr; }
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  CommittedLogs committed_;
  PerNode<std::uint64_t> seen_;  // how many of a consumer's processed records are in `processed_`
  std::map<std::uint32_t, std::set<MessageId>> processed_;  // by group
  std::uint64_t commits_ = 0;
};

/// When a new generation starts, each member that remains from the previous one has stopped
/// processing and has committed its progress. So a rebalance alone repeats no record.
class CleanHandover {
 public:
  static constexpr std::string_view kName = "clean_handover";
  static constexpr std::string_view kVacuousIf =
      "no consumer remained in its group through a rebalance";
  bool concerned(NodeId n, const Node&) const { return n == kController; }
  void after(const Servers<Node>& servers, NodeId, const Node& node, Report& report);

 private:
  static void check(const Group& group, NodeId n, const Consumer& consumer, Report& report);

  std::map<NodeId, Group::Member> members_;  // after the coordinator's previous event
};

/// A consumer can decode every record that it receives.
class CanBeRead {
 public:
  static constexpr std::string_view kName = "readable";
  static constexpr std::string_view kVacuousIf = "no consumer received a record";
  bool concerned(NodeId, const Node& node) const {
    const Consumer* consumer = node.consumer();
    return consumer != nullptr && (consumer->unreadable() || !consumer->done().empty());
  }
  void after(const Servers<Node>&, NodeId n, const Node& node, Report& report) const;
};

}  // namespace seedbed::event_log
