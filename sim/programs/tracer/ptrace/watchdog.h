// The tracer's only source of the host's timing: ticks that interrupt the wait for a traced thread,
// and CPU clocks. A test replaces it to show that no run depends on either.
//
//   std::shared_ptr<Watchdog> watchdog = Watchdog::of_this_thread();
//   while (!watchdog->wait(traced)) look_at(traced);
#pragma once

#include <pthread.h>
#include <sys/types.h>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <thread>

#include "sim/programs/os/nanoseconds.h"
#include "sim/programs/tracer/ptrace/pinning.h"

namespace seedbed::tracer {

enum class CpuClock : std::uint8_t {
  kProcess,
  kUserMode,  // It advances only if the process has executed instructions of its own.
  kFamily,    // It includes the children that the process has waited for.
  kTracer,    // That of the calling thread.
};

class Watchdog {
 public:
  static constexpr int kTicksPerSecond = 20;

  struct Report {
    int status = 0;  // That of waitpid.
    /// An upper bound on the most bytes that the thread's process has had in memory.
    std::uint64_t memory_bound = 0;
  };

  /// Returns the watchdog of all programs that this thread traces. It ends with the last one.
  static std::shared_ptr<Watchdog> of_this_thread();
  /// Makes this one the thread's watchdog for as long as it exists. No other may be in use.
  static void install(const std::shared_ptr<Watchdog>& watchdog);

  Watchdog(const Watchdog&) = delete;
  Watchdog& operator=(const Watchdog&) = delete;
  virtual ~Watchdog();

  /// Waits until the thread stops or exits. Returns nothing if a tick comes first.
  virtual std::optional<Report> wait(pid_t thread);
  /// Returns the approximate number of seconds since the watchdog started.
  virtual std::uint64_t seconds() { return count_ / kTicksPerSecond; }
  virtual os::Nanoseconds cpu_time(CpuClock clock, pid_t process);

 protected:
  explicit Watchdog(std::chrono::microseconds period);

 private:
  void set_waiting(bool waits);
  void tick(std::chrono::microseconds period);

  Pinning pinning_;  // It lasts for as long as the thread traces programs.
  const pthread_t waiter_ = pthread_self();
  std::mutex mutex_;
  std::condition_variable end_;
  bool waits_ = false;
  bool ends_ = false;
  std::atomic<std::uint64_t> count_ = 0;  // Ticks so far.
  std::thread ticks_;                     // A timer would cost two system calls for each turn.
};

}  // namespace seedbed::tracer
