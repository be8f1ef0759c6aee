#include "sim/programs/tracer/ptrace/injector.h"

#include <sys/ptrace.h>
#include <sys/wait.h>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <stdexcept>
#include <string>

namespace seedbed::tracer {

namespace {

/// Retries if one of the tracer's own signals interrupts the wait.
int await_stop(pid_t thread) {
  int status = 0;
  while (waitpid(thread, &status, __WALL) < 0) {
    if (errno != EINTR) throw std::runtime_error("waitpid: " + std::string(strerror(errno)));
  }
  return status;
}

/// Blocks signals, because single-stepping would discard one that is due. Returns the old mask.
std::uint64_t block_signals(pid_t thread) {
  return set_signal_mask(thread, ~(std::uint64_t{1} << (SIGTRAP - 1)));
}

/// Returns the end of a string instruction that writes memory, such as `rep movsb`.
std::uint64_t end_of_string_instruction(pid_t thread, std::uint64_t address) {
  constexpr long kMovs = 0xa4, kStos = 0xaa;  // The lowest bit selects the width.
  for (long code = 0; code != kMovs && code != kStos; ++address)
    code = ptrace(PTRACE_PEEKTEXT, thread, address, nullptr) & 0xfe;
  return address;
}

}  // namespace

Injector::Injector(pid_t thread) : thread_(thread), blocked_(block_signals(thread)) {
  ptrace(PTRACE_SYSCALL, thread, nullptr, nullptr);  // Returning from exec still sets a register.
  await_stop(thread);
  registers = get_registers(thread);
  code_ = registers.rip;
  lent_ = ptrace(PTRACE_PEEKTEXT, thread, code_, nullptr);
  ptrace(PTRACE_POKETEXT, thread, code_, (lent_ & ~0xffffL) | 0x050f);  // syscall
  lends_ = true;
}

Injector::Injector(pid_t thread, std::uintptr_t code)
    : registers(get_registers(thread)),
      thread_(thread),
      code_(code),
      blocked_(block_signals(thread)) {}

Injector::~Injector() {
  give_back();
  set_registers(thread_, registers);
  set_signal_mask(thread_, blocked_);
}

void Injector::give_back() {
  if (lends_) ptrace(PTRACE_POKETEXT, thread_, code_, lent_);
  lends_ = false;
}

void Injector::use(std::uintptr_t code) {
  give_back();
  code_ = code;
}

bool Injector::step() {
  const auto reaches_trap = [this](__ptrace_request request) {
    int status = 0;
    do {
      ptrace(request, thread_, nullptr, nullptr);
      status = await_stop(thread_);
    } while (status >> 16 == PTRACE_EVENT_STOP);
    registers = get_registers(thread_);
    return status >> 8 == SIGTRAP;
  };
  const Registers before = registers;
  set_registers(thread_, registers);
  if (!reaches_trap(PTRACE_SINGLESTEP)) return false;
  if (registers.rip != before.rip || registers.rcx == before.rcx) return true;
  // Each further step would be only one repetition.
  const std::uint64_t end = end_of_string_instruction(thread_, registers.rip);
  const long code = ptrace(PTRACE_PEEKTEXT, thread_, end, nullptr);
  ptrace(PTRACE_POKETEXT, thread_, end, (code & ~0xffL) | 0xcc);  // int3
  const bool is_done = reaches_trap(PTRACE_CONT);
  ptrace(PTRACE_POKETEXT, thread_, end, code);
  if (is_done) registers.rip = end;
  return is_done;
}

long Injector::call(long number, std::uint64_t a, std::uint64_t b, std::uint64_t c, std::uint64_t d,
                    std::uint64_t e, std::uint64_t f) {
  Registers r = registers;
  r.rip = code_;
  r.orig_rax = kNoCall;
  r.rax = static_cast<std::uint64_t>(number);
  set_arguments(r, {a, b, c, d, e, f});
  set_registers(thread_, r);
  // The thread may first stop for the seccomp filter, or at the end of another call.
  for (int steps = 0; steps < 8; ++steps) {
    ptrace(PTRACE_SINGLESTEP, thread_, nullptr, nullptr);
    const int status = await_stop(thread_);
    if (!WIFSTOPPED(status)) break;
    const Registers now = get_registers(thread_);
    if (now.rip == code_ + kSyscallInstructionSize && status >> 8 == SIGTRAP)
      return static_cast<long>(now.rax);
  }
  throw std::runtime_error("a system call could not be injected");
}

}  // namespace seedbed::tracer
