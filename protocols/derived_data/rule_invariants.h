// The rules that the guarantees of derived data rest on, and its liveness. These invariants fail as
// soon as a rule is broken, without the further faults that would turn that into a wrong view.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include "protocols/derived_data/node.h"
#include "sim/check/invariant.h"
#include "sim/check/per_node.h"

namespace seedbed::derived_data {

/// When no write is in flight, a node's disk holds what its memory does. While one is in flight,
/// the node's messages wait for it.
class MemoryMatchesDisk {
 public:
  static constexpr std::string_view kName = "memory_matches_disk";
  static constexpr std::string_view kVacuousIf = "no node started";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  static std::string_view difference(const Recovered& disk, const Node& node);
};

/// Each request becomes one change. A relay publishes changes in the order of their commits, and
/// no node keeps a change from a reader that waits for it.
class ChangesFlowInOrder {
 public:
  static constexpr std::string_view kName = "changes_flow_in_order";
  static constexpr std::string_view kVacuousIf = "no change reached the log";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  void follow_log(const World& world, const Node& log, Report& report);
  static bool withholds_a_change(const Node& node);

  Position position_ = 0;        // In the log.
  std::uint64_t published_ = 0;  // The log has the source's journal up to this index.
  std::map<kv::RequestId, std::uint64_t> numbers_;
};

/// A view answers from its current rows, and only when it has caught up with what it once had.
class ReadsFollowView {
 public:
  static constexpr std::string_view kName = "reads_follow_view";
  static constexpr std::string_view kVacuousIf = "no view answered a read";
  static constexpr bool kSeesMessages = true;
  void after(const Servers<Node>& servers, NodeId n, const Node& node, Report& report);

 private:
  PerNode<Position> reached_;
};

/// In the end, the source has published everything, and every reader has reached the last change.
class CaughtUp {
 public:
  static constexpr std::string_view kName = "caught_up";
  static constexpr std::string_view kVacuousIf = "no change was committed";
  bool concerned(NodeId n, const Node& node) {
    return std::exchange(positions_[n], node.position()) != node.position();
  }
  void after(const Servers<Node>& servers, NodeId, const Node&, Report&) {
    progress_at_ = servers.world().now();
  }
  void when_settled(const Servers<Node>& servers, Report& report) const;

 private:
  static std::string_view flaw_at(const Node& node, Position end);

  PerNode<Position> positions_;
  std::optional<Time> progress_at_;
};

}  // namespace seedbed::derived_data
