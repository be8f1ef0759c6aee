// The propagation delay of edits, and the size of replicas.
#pragma once

#include <optional>
#include <vector>

#include "protocols/crdt/messages.h"
#include "sim/check/measure.h"
#include "sim/check/per_node.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed::crdt {

/// The mean time from an edit until another device has it.
class EditDelay : public Measure<EditDelay> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World& world) override;

 private:
  PerNode<std::vector<Time>> made_;
  PerNode<VersionVector> known_;
  Int128 waited_ = 0;
  std::int64_t arrivals_ = 0;
};

/// The number of entries in the largest replica at the end, including its version vector.
class Entries : public Measure<Entries> {
 public:
  void end(const World& world) override;
};

/// Counts the acknowledged edits that no live device has, unless final reads already show them.
void count_writes(const World& world, metrics::WriteCounts& counts);

}  // namespace seedbed::crdt
