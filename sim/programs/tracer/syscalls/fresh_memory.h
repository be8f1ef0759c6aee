// No counter of instructions is available everywhere, so the tracer charges a test for the work
// that it can see. One sign of such work is a large block of memory.
#pragma once

#include <sys/mman.h>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

inline constexpr std::uint32_t kChargedMapping = 1 << 20;  // In bytes.

/// Creates a private mapping, and takes about as long as Linux needs for the faults of its pages.
inline SyscallResult map_fresh_memory(Task& task, std::size_t size, Flags protection, Flags flags) {
  constexpr os::Nanoseconds kCostOfPage = os::kMicrosecond;
  if ((protection & PROT_WRITE) == 0 ||
      (flags & (MAP_ANONYMOUS | MAP_NORESERVE | MAP_STACK)) != MAP_ANONYMOUS)
    return Native{};
  const std::int64_t address = task.execute();
  if (address < 0) return address;
  const auto pages = static_cast<os::Nanoseconds>(size / kPageSize);
  return Blocked{.deadline = task.clocks().after(pages * kCostOfPage),
                 .result = address,
                 .on_signal = Blocked::OnSignal::kKeepWaiting};
}

}  // namespace seedbed::tracer
