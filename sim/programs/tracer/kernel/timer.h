// Alarms and POSIX timers, which send signals, and timerfds.
#pragma once

#include <sys/types.h>

#include <csignal>
#include <cstdint>
#include <optional>

#include "sim/programs/os/pollable.h"
#include "sim/programs/tracer/kernel/clocks.h"

namespace seedbed::tracer {

struct Timer {
  /// Returns how often it has expired since the last call, and sets its next deadline.
  std::uint64_t expire(const NodeClocks& clocks) {
    if (!clocks.has_passed(deadline)) return 0;
    const os::Nanoseconds late = clocks.monotonic() - clocks.due(deadline);
    const os::Nanoseconds count = interval == 0 ? 1 : 1 + late / interval;
    deadline.time = interval == 0 ? os::kNever : os::later(deadline.time, count * interval);
    return static_cast<std::uint64_t>(count);
  }

  Deadline deadline;
  os::Nanoseconds interval = 0;
  bool is_on_wall_clock = false;
  bool counts_cpu_time = false;  // Programs compute in no time, so such a timer never expires.
};

struct SignalTimer : Timer {
  /// The key of the timer behind alarm. The other two timers of setitimer have the next lower keys.
  static constexpr int kAlarm = -1;

  int signal = SIGALRM;
  sigval value = {};
  pid_t thread = 0;  // The receiver, or 0 for the process.
  /// While its signal is pending, further expirations only count as overruns.
  std::optional<std::uint64_t> pending_overruns;
  int overrun = 0;  // Of the signal that was delivered last.
};

struct TimerFile final : os::Pollable {
  os::Events events() override { return expirations != 0 || is_cancelled ? POLLIN : 0; }

  Timer timer;
  std::uint64_t expirations = 0;
  bool cancels_on_jump = false;  // TFD_TIMER_CANCEL_ON_SET.
  bool is_cancelled = false;
};

}  // namespace seedbed::tracer
