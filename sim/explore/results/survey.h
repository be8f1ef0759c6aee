// One scenario over some seeds, in figures that compare protocols and settings.
//
//   Survey s = survey(scenario, 1, 20, measurables(*scenario.protocol));
//   s.throughput_millihertz, s.latency_p99, s.samples[0].values ...
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/explore/results/run_figures.h"
#include "sim/protocol/protocol.h"
#include "sim/run/curve.h"
#include "sim/run/scenario.h"

namespace seedbed {

struct Sample {
  Measurable what;
  std::vector<std::int64_t> values;  // of the runs that have one, by rising value
};

/// The protocol's measures, those of any run, and its metrics.
std::vector<Measurable> measurables(const Protocol& protocol);

struct Survey {
  std::uint64_t runs = 0;
  std::uint64_t pass = 0, fail = 0, unknown = 0;
  std::uint64_t unexpected = 0;             // runs that did not end as the scenario expects
  std::uint64_t first_unexpected = 0;       // a seed
  std::uint64_t acknowledged = 0;           // operations
  std::uint64_t throughput_millihertz = 0;  // the mean of the runs
  std::optional<Duration> latency_p50, latency_p99;    // of all operations together
  std::optional<std::uint64_t> messages_per_thousand;  // acknowledged operations
  std::optional<Duration> longest_gap;                 // of any run (Result::longest_gap), ...
  std::uint64_t longest_gap_seed = 0;                  // ... and which
  std::uint64_t timed_out = 0;                         // operations
  Curve curve;                                         // of all runs together
  std::vector<Sample> samples;                         // of what was asked for, in that order
};

/// Of runs by rising seed, which were asked for `wanted`.
Survey survey_of(const std::vector<RunFigures>& runs, const std::vector<Measurable>& wanted);

/// Seeds `first` to `last`, or as many of them as there are before `stop` says so.
Survey survey(const Scenario& scenario, std::uint64_t first, std::uint64_t last,
              const std::vector<Measurable>& wanted = {}, bool (*stop)() = nullptr);

}  // namespace seedbed
