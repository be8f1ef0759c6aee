#include "sim/programs/tracer/ptrace/stepper.h"

#include <algorithm>
#include <string_view>

#include "sim/base/assert.h"
#include "sim/programs/tracer/ptrace/breakpoints.h"
#include "sim/programs/tracer/ptrace/clock_page.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/process_files.h"
#include "sim/programs/tracer/ptrace/registers.h"
#include "sim/programs/tracer/ptrace/shortcut_page.h"

namespace seedbed::tracer {

namespace {

constexpr std::string_view kPrefixes =
    "\x26\x2e\x36\x3e\x64\x65\x66\x67\xf0\xf2\xf3"
    "@ABCDEFGHIJKLMNO";  // These are the REX prefixes.
/// These store or load the trap flag, as each entry into the kernel does, or they delay its trap.
constexpr std::string_view kUnsafe[] = {
    "\x9c",     "\x9d",     "\xcf",  // pushf, popf and iret
    "\xcc",     "\xcd",     "\xf1",  // int3, int and int1
    "\x0f\x05", "\x0f\x34", "\x8e",  // syscall, sysenter, and mov to a segment register
    "\xc7\xf8", "\xd5",              // xbegin, and the prefix REX2, which could hide any of these
};
constexpr std::string_view kStringOperations = "\xa4\xa5\xa6\xa7\xaa\xab\xac\xad\xae\xaf";

/// An exchange with memory needs no `lock` prefix.
bool exchanges_with_memory(std::string_view code) {
  return code.size() > 1 && (code[0] == '\x86' || code[0] == '\x87') && (code[1] & 0xc0) != 0xc0;
}

/// An interrupt that was meant for an earlier computation may still be pending.
Stop next_stop(const Tracee& tracee, __ptrace_request request) {
  Stop stop = {Stop::kInterrupt};
  while (stop.kind == Stop::kInterrupt) {
    ptrace(request, tracee.id(), nullptr, nullptr);
    stop = tracee.wait();
  }
  return stop;
}

}  // namespace

Instruction instruction_at(pid_t thread, std::uint64_t address) {
  char bytes[15];  // No instruction is longer.
  std::string_view code(bytes, read_memory(thread, address, bytes, sizeof bytes));
  const std::string_view prefixes = code.substr(0, code.find_first_not_of(kPrefixes));
  code.remove_prefix(prefixes.size());
  if (code.empty()) return {address};
  const bool repeats =
      kStringOperations.contains(code[0]) && prefixes.find_first_of("\xf2\xf3") != prefixes.npos;
  return {.address = address,
          .is_safe = std::ranges::none_of(kUnsafe, [&](auto own) { return code.starts_with(own); }),
          .is_breakpoint = code[0] == '\xcc',
          .is_pause = prefixes == "\xf3" && code[0] == '\x90',
          .is_atomic = prefixes.contains('\xf0') || exchanges_with_memory(code),
          .is_in_stub = address - kStubAddress < kPageSize ||
                        (address >= shortcuts::kCodeAddress && address < shortcuts::kMemoryAddress),
          .repeated_end = repeats ? address + prefixes.size() + 1 : 0};
}

TrapUnblocked::TrapUnblocked(pid_t thread) : thread_(thread), mask_(set_signal_mask(thread, 0)) {
  set_signal_mask(thread, mask_ & ~kTrapSignal);
}

TrapUnblocked::~TrapUnblocked() { set_signal_mask(thread_, mask_); }

Stepper::Stepper(const Tracee& tracee) : tracee_(tracee) {
  const SignalSets signals = signals_of(tracee.id());
  if ((signals.pending & ~signals.blocked) != 0) return;
  if (((signals.pending | signals.ignored) & kTrapSignal) != 0) return;
  if ((signals.blocked & kTrapSignal) != 0) unblocked_.emplace(tracee.id());
  next_ = instruction_at(tracee.id(), get_registers(tracee.id()).rip);
}

std::optional<Stop> Stepper::step() {
  SEEDBED_ASSERT(next_.is_safe, "a step must not change what the program does");
  for (;;) {
    if (const Stop stop = next_stop(tracee_, PTRACE_SINGLESTEP); stop.signal != SIGTRAP)
      return stop;
    std::uint64_t address = get_registers(tracee_.id()).rip;
    if (address == next_.address) {
      if (tracee_.signal_info().si_code != TRAP_TRACE) continue;  // It has only left a call.
      if (next_.repeated_end != 0) {
        if (const std::optional<Stop> stop = run_to(address = next_.repeated_end)) return stop;
        if (get_registers(tracee_.id()).rip != address) continue;
      }
    }
    next_ = instruction_at(tracee_.id(), address);
    return std::nullopt;
  }
}

/// Each step would be only one repetition. This does nothing in code that cannot be changed.
std::optional<Stop> Stepper::run_to(std::uint64_t address) const {
  const pid_t thread = tracee_.id();
  Breakpoints own;
  if (!own.insert(thread, address) && !instruction_at(thread, address).is_breakpoint) return {};
  const Stop stop = next_stop(tracee_, PTRACE_CONT);
  own.remove_all(thread);
  if (stop.signal != SIGTRAP) return stop;
  Registers registers = get_registers(thread);
  registers.rip = address;
  set_registers(thread, registers);
  return std::nullopt;
}

Tracee::Frame present_frame(pid_t thread) {
  const Registers registers = get_registers(thread);
  return {registers.rip, registers.rsp, registers.rbp};
}

}  // namespace seedbed::tracer
