// The measures of derived data: lost and duplicate changes, staleness, and the cost of joins.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "protocols/derived_data/node.h"
#include "sim/base/time.h"
#include "sim/check/measure.h"
#include "sim/check/per_node.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed::derived_data {

/// Committed changes that are not in the log.
std::optional<std::int64_t> lost_changes(const World& world);
/// Duplicate changes in the log.
std::optional<std::int64_t> duplicate_changes(const World& world);
/// The requests that views receive and send per successful read, including retries.
std::optional<std::int64_t> requests_per_read(const World& world);
/// The rows and documents that a view writes per change.
std::optional<std::int64_t> writes_per_change(const World& world);

/// The mean delay until a node with this role has a change, or a later change of the same row. A
/// change that has not arrived by the end of the run counts with its age at that time.
template <Role role>
class Staleness : public Measure<Staleness<role>> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World& world) override;
  std::optional<std::int64_t> value() const override {
    if (!ended_ || samples_ == 0) return std::nullopt;
    return (sum_ / samples_).count();
  }

 private:
  struct InTransit {
    kv::Key key = 0;
    std::uint64_t version = 0;
    Time committed;
  };
  void commit(const World& world, const Node& node);

  std::uint64_t seen_ = 0;  // the number of committed changes examined
  PerNode<std::vector<InTransit>> in_transit_;
  PerNode<Position> positions_;
  Duration sum_;
  std::int64_t samples_ = 0;
  bool ended_ = false;
};

/// How long the first rebuild of a view takes.
class RebuiltIn : public Measure<RebuiltIn> {
 public:
  void look(const World& world, NodeId touched) override;

 private:
  NodeId view_;  // the first view that was rebuilt
  Time since_;
};

/// A write is lost if the source lacks it, or if it will never reach the views. It is duplicated if
/// a view without deduplication has read a second copy of it from the log.
void count_writes(const World& world, metrics::WriteCounts& counts);

}  // namespace seedbed::derived_data
