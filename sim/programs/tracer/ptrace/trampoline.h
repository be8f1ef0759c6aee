// The machine code that redirects a system call of the C library to shortcut_code.cpp.
//
// The instructions just before the `syscall` move to a trampoline, and a jump replaces the first of
// them. The `syscall` itself stays, and every call that is declined returns to it. So threads that
// wait there, restarts, cancellations and stack traces are all unaffected.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>

#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer::shortcuts {

/// A trampoline has at most this size, and its first byte is not 0.
constexpr std::size_t kTrampolineSize = 32;

/// It belongs at kCodeAddress.
std::string_view shortcut_code();
/// Patches the call at which the thread has stopped, if its instructions are known. Only then is
/// `allocate` asked for the trampoline's address, and it may refuse with 0.
void redirect_call(const Tracee& thread, long number,
                   const std::function<std::uint64_t()>& allocate);

}  // namespace seedbed::tracer::shortcuts
