// Makes time pass for a thread that keeps making system calls without blocking. It may be waiting
// in a loop for a sync or a timer, which cannot complete before the node is idle.
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <utility>

#include "sim/programs/os/nanoseconds.h"

namespace seedbed::tracer {

class Pacing {
 public:
  /// Counts a call, and returns how long the thread must pause before it.
  os::Nanoseconds before_call() {
    count(1);
    const os::Nanoseconds work = owed_ >= kCallsPerPause * cost() ? std::exchange(owed_, 0) : 0;
    charged_ += work;
    return work + std::exchange(polling_delay_, 0);
  }
  /// The time that the thread has paused for its calls, without that of its polls.
  os::Nanoseconds charged() const { return charged_; }
  /// For this many calls, `before_call` returns 0, whatever their outcomes are.
  std::uint64_t calls_without_pause() const {
    const std::int64_t calls = (kCallsPerPause * cost() - owed_ - 1) / cost();
    if (polling_delay_ != 0 || calls <= 0 || cycles_ >= kFreeCycles) return 0;
    return static_cast<std::uint64_t>(std::min<std::int64_t>(calls, kFreeCycles - cycles_));
  }
  void on_fork() { count(kCallsPerFork); }
  /// The thread has waited for something until its node was idle.
  void on_idle() { calls_ = owed_ = 0; }

  void on_progress() { failures_ = 0, cycles_ = 0; }
  /// Counts a call that has failed or only yielded. Equal calls have equal signatures. A cycle of
  /// them is a poll, and each further round takes longer, up to a millisecond.
  void on_failure(std::uint64_t signature) {
    if (failures_ != 0 && signature == marker_) {
      cycles_ = std::min(cycles_ + 1, kFreeCycles + 10);
      if (cycles_ > kFreeCycles) polling_delay_ = os::kMicrosecond << (cycles_ - kFreeCycles);
    }
    // As in Brent's algorithm, a marker that moves less and less often ends up within any cycle.
    if (std::has_single_bit(++failures_)) marker_ = signature;
  }

 private:
  static constexpr std::int64_t kFreeCalls = 10'000, kCallsPerFork = 200;
  static constexpr int kCallsPerPause = 100, kFreeCycles = 64;

  /// It begins below the cost on Linux, and grows so that an endless loop stays affordable.
  os::Nanoseconds cost() const {
    return os::kMicrosecond << std::min<std::int64_t>(calls_ / 100'000, 7);
  }
  void count(std::int64_t calls) {
    calls_ += calls;
    if (calls_ > kFreeCalls) owed_ += calls * cost();
  }

  std::int64_t calls_ = 0;  // Since the thread last waited.
  os::Nanoseconds owed_ = 0, charged_ = 0, polling_delay_ = 0;
  std::uint64_t failures_ = 0, marker_ = 0;
  int cycles_ = 0;
};

}  // namespace seedbed::tracer
