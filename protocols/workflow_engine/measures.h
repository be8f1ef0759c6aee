// The measures of a workflow engine.
#pragma once

#include "sim/check/measure.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed::workflow_engine {

/// The mean number of events in the history of a completed flow.
class EventsOfFlow : public Measure<EventsOfFlow> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World&) override { ended_ = true; }
  std::optional<std::int64_t> value() const override;

 private:
  std::uint64_t writes_ = 0;
  std::int64_t flows_ = 0;
  std::int64_t events_ = 0;
  bool ended_ = false;
};

/// Counts the completed flows that lack the effect of a step, or have it twice.
void count_writes(const World& world, metrics::WriteCounts& counts);

}  // namespace seedbed::workflow_engine
