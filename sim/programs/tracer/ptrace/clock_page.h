// The page of clocks that a traced program shares with its tracer. The tracer writes the time
// before it resumes the program, and the stubs that replace the vDSO's functions read it. Reading
// the clock therefore needs no system call or ptrace stop, in any language and even in static
// binaries.
#pragma once

#include <cstddef>
#include <cstdint>
#include <ctime>

namespace seedbed::tracer {

/// The address in every traced process. It spells "seed", and is far from heaps, stacks, libraries
/// and Go's arenas.
constexpr std::uintptr_t kPageAddress = 0x5eed00000000;
constexpr std::size_t kPageSize = 4096;
constexpr std::size_t kSharedSize = 8 * kPageSize;
/// The page after that holds the stubs' code.
constexpr std::uintptr_t kStubAddress = kPageAddress + kSharedSize;
/// The address of a syscall instruction, for injected calls.
constexpr std::uintptr_t kSyscallAddress = kStubAddress + kPageSize - 16;

enum class ClockKind : std::uint8_t { kInvalid, kWall, kMonotonic, kCpu };

/// Negative ids name the CPU clock of a specific process or thread.
__attribute__((always_inline)) constexpr ClockKind kind_of_clock(int id) {
  constexpr int kWall =
      1 << CLOCK_REALTIME | 1 << CLOCK_REALTIME_COARSE | 1 << CLOCK_REALTIME_ALARM | 1 << CLOCK_TAI;
  constexpr int kMonotonic = 1 << CLOCK_MONOTONIC | 1 << CLOCK_MONOTONIC_RAW |
                             1 << CLOCK_MONOTONIC_COARSE | 1 << CLOCK_BOOTTIME |
                             1 << CLOCK_BOOTTIME_ALARM;
  if (id < 0 || id == CLOCK_PROCESS_CPUTIME_ID || id == CLOCK_THREAD_CPUTIME_ID) {
    return ClockKind::kCpu;
  }
  if (id > CLOCK_TAI || ((kWall | kMonotonic) >> id & 1) == 0) return ClockKind::kInvalid;
  return (kWall >> id & 1) != 0 ? ClockKind::kWall : ClockKind::kMonotonic;
}

struct ClockPage {
  std::int64_t monotonic;  // Nanoseconds, as of the last read.
  std::int64_t wall;       // Nanoseconds since 1970.
  std::int64_t cpu_time;   // What the reads have taken. It is the only CPU time that is simulated.
  std::int64_t reads;      // Since the program last stopped polling the clock.
  std::int64_t limit;      // From this monotonic time on, a read stops in the tracer.
  std::int64_t least_wall_step;  // A read of the wall clock takes at least this time.
  /// Holds the arguments of the system calls that the tracer makes a program execute.
  alignas(16) char scratch[kSharedSize - 64];
};
static_assert(sizeof(ClockPage) <= kSharedSize);
constexpr std::uintptr_t kScratchAddress = kPageAddress + offsetof(ClockPage, scratch);

/// Advances the clocks by the cost of a read. A program that reads them very often is busy-waiting,
/// so they advance faster. No step divides a millisecond, as some calibration loops wait for one to
/// end between two particular reads.
__attribute__((always_inline)) inline void count_read(ClockPage& page, bool is_wall = false) {
  constexpr std::int64_t kManyReads = 10'000, kStep = 23, kLongStep = 997;
  constexpr std::int64_t kPlausibleReads = 10'000'000, kMostDoublings = 7;
  const std::int64_t excess = ++page.reads - kManyReads;
  // The step doubles only much later, because a program that does real work reads the clock too.
  const std::int64_t rounds = excess > kPlausibleReads ? (excess - kPlausibleReads) / 100'000 : 0;
  const std::int64_t doublings = rounds < kMostDoublings ? rounds : kMostDoublings;
  std::int64_t step = excess > 0 ? kLongStep << doublings : kStep;
  if (is_wall && step < page.least_wall_step) step = page.least_wall_step;
  page.monotonic += step;
  page.wall += step;
  page.cpu_time += step;
}

__attribute__((always_inline)) inline std::int64_t time_of(const ClockPage& page, ClockKind kind) {
  return kind == ClockKind::kWall  ? page.wall
         : kind == ClockKind::kCpu ? page.cpu_time
                                   : page.monotonic;
}

}  // namespace seedbed::tracer
