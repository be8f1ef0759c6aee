// What became of the records of a run: lost, duplicated, unprocessed or processed twice. The counts
// are read from the disks, because nodes may be down when the run ends.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocols/event_log/node.h"
#include "sim/check/measure.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed::event_log {

/// The highest watermark among the live replicas of the partition's newest epoch.
Offset high_watermark(const World& world, const Parameters& parameters, std::uint32_t p);
/// How often each group has processed each message. It omits groups that never had a consumer.
std::map<std::uint32_t, std::map<MessageId, int>> processed_by_group(const World& world,
                                                                     const Node& any);

struct Tally {
  std::int64_t acknowledged = 0;
  std::int64_t lost = 0;         // acknowledged, but in no leader's log or skipped by a group
  std::int64_t duplicated = 0;   // extra copies of a message in the leaders' logs
  std::int64_t reordered = 0;    // first stored after a later record of the same producer
  std::int64_t unprocessed = 0;  // in a leader's log and yet to be processed, summed over groups
  std::int64_t done_again = 0;   // repeated processing of a message within a group
};
/// Empty if no node is up.
std::optional<Tally> tally(const World& world);
/// The consumers' part of the tally as a note, unless every record was processed exactly once.
std::vector<std::string> notes(const World& world);

/// Why `delivered` cannot pass yet: some group has not processed a stored record. Otherwise "".
std::string unfinished(const World& world);

template <std::int64_t Tally::* count>
class Count : public Measure<Count<count>> {
 public:
  void end(const World& world) override {
    if (const auto all = tally(world)) this->value_ = (*all).*count * 1'000'000'000;
  }
};

/// The highest `group_lag` of a run.
class MaxLag : public Measure<MaxLag> {
 public:
  void look(const World& world, NodeId touched) override;
  void end(const World&) override { value_ = highest_ * 1'000'000'000; }

 private:
  std::int64_t highest_ = 0;
};

/// Reports the tally's `lost` and `duplicated`.
void count_writes(const World& world, metrics::WriteCounts& counts);

}  // namespace seedbed::event_log
