// What the debugger learns from running a scenario once. A moment of that run is the number of
// events that have happened.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/shrinking/reproduction.h"
#include "sim/host/worker.h"
#include "sim/run/result.h"
#include "tools/cli/debug/status_line.h"

namespace seedbed::cli {

using Moment = std::uint64_t;

struct Recording {
  /// The last event at one time.
  struct Instant {
    Time at;
    Moment moment = 0;
    std::uint64_t digest = 0;
  };
  /// A line of a program's log, a request, a fault, or an event of a model.
  struct Line {
    Moment moment = 0;
    NodeId node;
    std::string text;
  };
  struct Injected {
    Moment moment = 0;  // The one just before it.
    std::string text;
    std::size_t entry = 0;     // That of `chaos:`, or Injector::kUnplanned.
    std::uint32_t firing = 0;  // It counts the firings of that entry from 1.
  };
  struct Crash {
    Moment moment = 0;
    std::string node;
    int process = 0, signal = 0;
  };
  static constexpr std::size_t kMostLines = 1'000'000;  // It keeps the last ones.

  bool has_programs() const { return scenario->protocol->real_programs; }
  Moment end() const { return instants.back().moment; }
  const Instant& instant_of(Moment moment) const;
  Time time_of(Moment moment) const { return instant_of(moment).at; }
  /// Returns the moment after all events up to this time.
  Moment moment_at(Time at) const;
  /// Returns how many lines there are up to this moment.
  std::size_t lines_until(Moment moment) const;

  Reproduction source;
  std::shared_ptr<const Scenario> scenario;
  std::uint32_t nodes = 0;
  std::vector<Instant> instants = {{}};
  std::deque<Line> lines = {};
  std::vector<Injected> faults = {};
  std::vector<Crash> crashes = {};
  std::string verdict = {};  // As `seedbed run --quiet` prints it.
  std::optional<Violation> violation = {};
};

/// Throws BadInput if `source` is not a valid scenario.
Recording record(Reproduction source, const host::WorkerLimits& limits, StatusLine& status);

}  // namespace seedbed::cli
