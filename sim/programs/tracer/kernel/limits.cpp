// The limits on a traced program. Sizes are tested at fixed points, and a tick only anticipates the
// next such test. CPU time depends on the host, so exceeding it leaves the run undecided.
#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/ptrace/process_files.h"

namespace seedbed::tracer {

namespace {

/// The size of a process varies with the host's page cache, by less than this.
std::uint64_t memory_margin(std::uint64_t limit) { return limit / 10; }

[[noreturn]] void exceed_memory(std::uint64_t limit) {
  throw os::ProgramFailed(fmt::format("uses more than {} MiB of memory", limit >> 20));
}

}  // namespace

/// Called at each tick of the watchdog during which the running thread has not stopped.
void Kernel::watch_over(const Task& task) {
  constexpr int kMostSecondsAsleep = 5;
  if (stall_.task != task.number || stall_.shortcuts != shortcuts_so_far())
    stall_ = {task.number, shortcuts_so_far()};
  // A thread that only waits for a CPU or for the host's disk does not count as asleep.
  const long call = sleeping_call(task.id());
  const bool wrote = call >= 0 && streams_.drain_output() != 0;
  has_filled_output_ |= wrote;
  limit_output();
  if (may_interrupt_ &&
      peak_resident_bytes(task.id()) > options_.memory + memory_margin(options_.memory))
    exceed_memory(options_.memory);

  const os::Nanoseconds cpu_time = watchdog_->cpu_time(CpuClock::kProcess, task.process.id);
  if (!stall_.first_cpu_time) stall_.first_cpu_time = cpu_time;
  const bool has_run = std::exchange(stall_.last_cpu_time, cpu_time) != cpu_time;
  stall_.ticks_asleep = call < 0 || wrote || has_run ? 0 : stall_.ticks_asleep + 1;
  if (stall_.ticks_asleep >=
      std::min(options_.cpu_limit, kMostSecondsAsleep) * Watchdog::kTicksPerSecond) {
    throw os::NotSimulated(fmt::format(
        "blocked in the system call {} in a way that is not simulated", syscalls_.name_of(call)));
  }
  if (task.spin_time + stall_.used() >= options_.cpu_limit * os::kSecond)
    throw os::OutOfCpuTime(options_.cpu_limit);
  probe_if_due(task);
}

/// Called at each stop. It tests the peak, which includes what the process has freed since.
void Kernel::limit_memory(const Task& task) {
  const std::uint64_t limit = options_.memory, margin = memory_margin(limit);
  if (memory_bound_ < limit - margin) return;
  const std::uint64_t peak = peak_resident_bytes(task.id());
  if (limit - margin <= peak && peak <= limit + margin)
    note_nondeterminism("came close to `with.memory`, and the host measures memory only roughly");
  if (peak > limit) exceed_memory(limit);
}

/// Called at the end of each turn, within which the output only grows.
void Kernel::limit_output() const {
  constexpr std::size_t kMostOutput = std::size_t{64} << 20;
  struct stat log = {};
  stat(options_.log.c_str(), &log);
  if (streams_.output_size() + static_cast<std::size_t>(log.st_size) > kMostOutput) {
    throw os::ProgramFailed(
        fmt::format("wrote more than {} MiB without blocking", kMostOutput >> 20));
  }
}

/// Ends a program that makes system calls but never becomes idle. The limit includes the tracer's
/// time. Startup gets more, because it may include compiling, as with `go run`.
void Kernel::limit_turn() {
  constexpr int kStartupFactor = 6;
  turn_.checked_at = watchdog_->seconds();
  limit_output();
  os::Nanoseconds used = watchdog_->cpu_time(CpuClock::kTracer, 0);
  for (const auto& [number, process] : processes_)
    used += watchdog_->cpu_time(CpuClock::kFamily, process.id);
  if (!turn_.cpu_time) turn_.cpu_time = used;
  const int seconds = options_.cpu_limit * (has_been_idle_ ? 1 : kStartupFactor);
  if (used - *turn_.cpu_time >= seconds * os::kSecond) throw os::OutOfCpuTime(seconds);
}

}  // namespace seedbed::tracer
