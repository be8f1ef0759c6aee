// Data for a run's HTML report beyond its result: each node's activity throughout and, for the most
// relevant periods, every handler, message and state. The original run keeps none of this, so the
// seed is replayed twice.
//
//   const Recording r = record(scenario, {.others = {Time{} + 5_s}, .nodes = {{1}}}, 20'000);
//   for (const Recording::Stretch& s : r.stretches) draw(s.log->messages());
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "sim/protocol/log_view.h"
#include "sim/report/samples.h"
#include "sim/run/run.h"
#include "sim/trace/message_log.h"

namespace seedbed::host {

/// The times and nodes to record in detail.
struct Moments {
  std::vector<Time> violations;
  std::vector<Time> others;  // Faults, and slow or failed operations.
  Time from;
  Time until = Time::never();
  std::vector<NodeId> nodes;  // Sorted by id. Only their events are counted.
  Time end;                   // The time at which the run ended.
};

struct Recording {
  static constexpr std::size_t kSlices = 400;
  static constexpr std::size_t kNoState = ~std::size_t{0};  // The node is down.

  /// A contiguous range of events, recorded in full.
  struct Stretch {
    std::uint64_t first = 0, last = 0;  // Numbered from 1.
    Time from, until;
    std::unique_ptr<MessageLog> log;
    std::vector<std::size_t> before;  // Per node: the index in `states` of its initial state.
    std::vector<std::size_t> after;   // Per handler: the index of its node's resulting state.
  };

  /// A node's replicated log after an event that changed it.
  struct LogChange {
    std::uint64_t event = 0;
    Time at;
    NodeId node;
    std::uint64_t first = 1;  // The first index that is known.
    LogView tail;             // The entries before `tail.first` are unchanged.
  };

  std::uint64_t digest = 0;
  std::uint64_t events = 0;
  Duration slice;
  std::vector<std::vector<std::uint32_t>> activity;  // Events per node and time slice.
  std::vector<Stretch> stretches;
  std::vector<std::string> states;
  std::vector<LogChange> logs;  // They cover the stretches, in time order.
  Duration interval;            // The time between the values of a series.
  std::vector<Series> series;
  std::vector<OutputLine> output;
  ClusterHistory cluster;
};

/// Records at most `most` events in detail. If the run has more, it records those around the given
/// moments, half of them around violations.
Recording record(const std::shared_ptr<const Scenario>& scenario, const Moments& moments,
                 std::uint64_t most);

}  // namespace seedbed::host
