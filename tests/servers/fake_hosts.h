// Watchdogs that imitate an idle or a busy host, whatever the load of the real one is.
#pragma once

#include <sys/ptrace.h>
#include <sys/wait.h>

#include <csignal>
#include <utility>

#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/watchdog.h"

namespace seedbed::testing {

/// No limit on CPU time is ever reached on it.
class FakeHost : public tracer::Watchdog {
 public:
  FakeHost() : Watchdog(std::chrono::milliseconds(2)) {}
  os::Nanoseconds cpu_time(tracer::CpuClock, pid_t) override { return 0; }

 protected:
  os::Nanoseconds slowed(tracer::CpuClock clock, pid_t process) {
    return 100 * Watchdog::cpu_time(clock, process);
  }
};

/// It is so fast that no tick comes while a thread can run.
class NoTicks : public FakeHost {
 public:
  std::optional<Report> wait(pid_t thread) override {
    for (;;) {
      const std::optional<Report> report = Watchdog::wait(thread);
      if (report) return report;
      const char state = tracer::state_letter(thread);
      if (state != 'R' && state != 't') return std::nullopt;
    }
  }
  std::uint64_t seconds() override { return 0; }
};

/// The tracer looks for a spin whenever a thread has computed for a few milliseconds.
class FrequentTicks : public FakeHost {
 public:
  std::optional<Report> wait(pid_t thread) override {
    const std::optional<Report> report = Watchdog::wait(thread);
    if (report && report->status >> 8 == SIGTRAP) ++steps;
    return report;
  }
  os::Nanoseconds cpu_time(tracer::CpuClock clock, pid_t process) override {
    return clock == tracer::CpuClock::kUserMode ? slowed(clock, process) : 0;
  }

  int steps = 0;  // The instructions through which the tracer has stepped.
};

/// Each stop comes just before the ticks that make the tracer interrupt the thread.
class LateTicks : public NoTicks {
 public:
  std::optional<Report> wait(pid_t thread) override {
    if (!held_) held_ = NoTicks::wait(thread), ticks_ = 0;
    const bool is_interrupt = held_ && held_->status >> 16 == PTRACE_EVENT_STOP;
    if (!held_ || !WIFSTOPPED(held_->status) || is_interrupt || ++ticks_ > 2)
      return std::exchange(held_, std::nullopt);
    user_time_ += os::kSecond;
    return std::nullopt;
  }
  os::Nanoseconds cpu_time(tracer::CpuClock clock, pid_t) override {
    return clock == tracer::CpuClock::kUserMode ? user_time_ : 0;
  }

 private:
  std::optional<Report> held_;
  int ticks_ = 0;
  os::Nanoseconds user_time_ = 0;
};

/// Its programs take a hundred times as long.
class SlowHost : public FakeHost {
 public:
  os::Nanoseconds cpu_time(tracer::CpuClock clock, pid_t process) override {
    const bool counts = clock == tracer::CpuClock::kUserMode || clock == tracer::CpuClock::kProcess;
    return counts ? slowed(clock, process) : 0;
  }
};

}  // namespace seedbed::testing
