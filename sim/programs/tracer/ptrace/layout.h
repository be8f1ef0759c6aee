// Gives a program the same addresses in every run. Docker containers forbid personality() with
// ADDR_NO_RANDOMIZE, so the tracer moves the mappings itself.
#pragma once

#include "sim/programs/tracer/machine/machine.h"
#include "sim/programs/tracer/ptrace/injector.h"

namespace seedbed::tracer {

/// All randomized mappings lie between these addresses. That range is then reserved.
constexpr std::uintptr_t kReservedFrom = 0x600000000000, kReservedTo = 0x7ffffffff000;
constexpr std::uintptr_t kStackSize = 8 << 20;
/// The address space that a process would not have without the tracer.
constexpr std::uint64_t kReservedBytes = kReservedTo - kReservedFrom + kStackSize;

/// Moves a newly loaded program, its loader, stack and heap to fixed addresses, and makes the
/// kernel place later mappings below them. Returns the new addresses of the vDSO and the 16 random
/// bytes. Throws std::runtime_error.
struct Layout {
  std::uintptr_t vdso = 0;
  std::uintptr_t random = 0;
};
/// A script's real path is replaced with the one that `machine` shows.
Layout fix_addresses(pid_t thread, Injector& injector, const Machine& machine, bool is_sanitized);

}  // namespace seedbed::tracer
