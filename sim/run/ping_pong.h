// Finds pairs of servers that keep responding to each other's responses. That is how a replica
// fetches a snapshot or a long log in small parts, which takes longer the more there is to fetch.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/run/monitor.h"
#include "sim/world/world.h"

namespace seedbed::detail {

/// It counts during the recovery phase, unless the cluster is so large that a table of all pairs
/// would be costly.
class PingPong : public MonitorOf<PingPong> {
 public:
  void on_milestone(Run& run, Milestone milestone) override;
  bool on_event(Run& run, const Step& step) override;
  /// Returns two servers whose exchange is long, and went on after this time.
  std::optional<std::pair<NodeId, NodeId>> long_exchange(Time since) const;

 private:
  struct Direction {
    std::uint32_t depth = 0;  // The length of the chain of responses that led to the last message.
    Time last;
  };
  Direction& direction(NodeId from, NodeId to) {
    return directions_[std::size_t{from.value - 1} * servers_ + to.value - 1];
  }

  std::uint32_t servers_ = 0;
  std::vector<Direction> directions_;
};

}  // namespace seedbed::detail
