// Where the CPU time of real programs goes. Nothing is measured unless the variable SEEDBED_COSTS
// names a file, to which each process then appends lines such as "stops read 120". No figure here
// may reach an event.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "sim/base/os/platform.h"

namespace seedbed::os {

class Costs {
 public:
  /// Returns null before `begin`.
  static Costs* of_this_thread() { return current() ? &*current() : nullptr; }
  static void begin() {
    if (!current()) current().emplace().own_time_ = cpu_time_of(0);
  }

  /// Books the time since the previous call. The name must be a literal.
  void charge(std::string_view activity) {
    constexpr std::int64_t kLeast = 500'000;  // Reading the clock has a cost of its own.
    if (uncharged < kLeast) return;
    const std::int64_t now = cpu_time_of(0);
    tracer[activity] += now - std::exchange(own_time_, now);
    programs[activity] += std::exchange(uncharged, 0);
  }

  std::int64_t uncharged = 0;                                 // Nanoseconds of the programs.
  std::map<std::string_view, std::int64_t> programs, tracer;  // Nanoseconds, by activity.
  std::map<long, std::int64_t> stops, shortcuts;              // By system call.

 private:
  static std::optional<Costs>& current() {
    thread_local std::optional<Costs> costs;
    return costs;
  }

  std::int64_t own_time_ = 0;
};

}  // namespace seedbed::os
