// A pilot run measures real servers once, so that a swarm can suit its faults to them. It watches
// them serve and run each action, crashes one, and restarts it. The result depends only on the
// scenario.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "sim/run/run.h"

namespace seedbed::detail {

struct Pilot {
  /// A system call before which faults can strike.
  struct Point {
    std::string name;
    std::uint64_t count = 0;
    bool needs_fault = false;   // It first occurred after the crash.
    bool follows_news = false;  // It has come right after a new log line or assertion.
    std::string action = {};    // It first occurred during this action, or else this is empty.
  };
  Duration failover;  // From the crash until the others accepted a write. Zero if they did not.
  Duration boot;      // From the restart until that server served. Zero if it did not.
  bool has_datagrams = false;
  std::vector<Point> points;  // By name.
};

/// Returns null if a swarm of this scenario has no use for a pilot.
std::shared_ptr<const Scenario> pilot_scenario(const Scenario& scenario);
/// `run` is a new run of that scenario.
Pilot run_pilot(Run& run);

/// These pass a pilot from one process to another.
std::string encode_pilot(const Pilot& pilot);
Pilot decode_pilot(const std::string& bytes);

}  // namespace seedbed::detail
