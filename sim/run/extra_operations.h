// The operations that an adversary adds to a workload, either live or as a scenario lists them.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sim/run/scenario.h"
#include "sim/world/world.h"

namespace seedbed::detail {

class ExtraOperations {
 public:
  /// Has the client with this zero-based number start an operation now, if it can.
  void start(World& world, std::uint32_t client, const ExtraOperation& operation) {
    const NodeId node{world.servers() + 1 + client};
    if (!world.is_up(node) || world.is_paused(node)) return;
    if (!world.prototype(node).handles(kPayloadType<ExtraOperation>)) return;
    const OperationId id = world.history().invocations();
    world.tell(node, operation);
    if (world.history().invocations() == id) return;
    started_.push_back({world.now(), client, operation});
    if (operation.server) directed_[id] = operation.server;
  }
  void start_next_listed(World& world, const Scenario& scenario) {
    if (next_ >= scenario.extra_operations.size()) return;
    const TimedOperation& listed = scenario.extra_operations[next_++];
    start(world, listed.client, listed.operation);
  }
  void skip_listed(const Scenario& scenario) { next_ = scenario.extra_operations.size(); }

  const std::vector<TimedOperation>& started() const { return started_; }
  /// The servers that some of them were directed to.
  const std::map<OperationId, NodeId>& directed() const { return directed_; }

 private:
  std::size_t next_ = 0;
  std::vector<TimedOperation> started_;
  std::map<OperationId, NodeId> directed_;
};

}  // namespace seedbed::detail
