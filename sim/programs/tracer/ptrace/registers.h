// The registers of a stopped thread on x86-64. Only this folder may include this header.
#pragma once

#include <sys/ptrace.h>
#include <sys/types.h>
#include <sys/user.h>

#include <array>
#include <cstdint>

namespace seedbed::tracer {

using Registers = user_regs_struct;

constexpr std::uint64_t kSyscallInstructionSize = 2;
/// As a call number, this makes the kernel skip the call and never restart it.
constexpr std::uint64_t kNoCall = ~0ULL;

inline Registers get_registers(pid_t thread) {
  Registers r = {};
  ptrace(PTRACE_GETREGS, thread, nullptr, &r);
  return r;
}

inline void set_registers(pid_t thread, const Registers& r) {
  ptrace(PTRACE_SETREGS, thread, nullptr, &r);
}

inline void set_arguments(Registers& r, const std::array<std::uint64_t, 6>& a) {
  r.rdi = a[0], r.rsi = a[1], r.rdx = a[2], r.r10 = a[3], r.r8 = a[4], r.r9 = a[5];
}

/// Returns the old mask.
inline std::uint64_t set_signal_mask(pid_t thread, std::uint64_t mask) {
  std::uint64_t before = 0;
  ptrace(PTRACE_GETSIGMASK, thread, sizeof before, &before);
  ptrace(PTRACE_SETSIGMASK, thread, sizeof mask, &mask);
  return before;
}

}  // namespace seedbed::tracer
