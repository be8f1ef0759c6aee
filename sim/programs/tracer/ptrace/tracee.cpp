#include "sim/programs/tracer/ptrace/tracee.h"

#include <sys/wait.h>

#include "sim/programs/tracer/ptrace/image.h"
#include "sim/programs/tracer/ptrace/memory.h"
#include "sim/programs/tracer/ptrace/registers.h"

namespace seedbed::tracer {

bool Tracee::seize(pid_t child) {
  constexpr long kOptions = PTRACE_O_TRACESECCOMP | PTRACE_O_TRACESYSGOOD | PTRACE_O_TRACECLONE |
                            PTRACE_O_TRACEFORK | PTRACE_O_TRACEVFORK | PTRACE_O_TRACEEXEC |
                            PTRACE_O_EXITKILL;
  return ptrace(PTRACE_SEIZE, child, nullptr, kOptions) == 0;
}

void Tracee::resume(int signal) const { ptrace(PTRACE_CONT, id_, nullptr, long{signal}); }

void Tracee::interrupt() const { ptrace(PTRACE_INTERRUPT, id_, nullptr, nullptr); }

Stop Tracee::wait() const {
  const int status = wait_();
  if (!WIFSTOPPED(status)) throw ThreadExited{status};
  switch (status >> 16) {
    case PTRACE_EVENT_SECCOMP: return {Stop::kSyscall};
    case PTRACE_EVENT_CLONE: return {Stop::kNewThread};
    case PTRACE_EVENT_FORK: return {Stop::kFork};
    case PTRACE_EVENT_VFORK: return {Stop::kVfork};
    case PTRACE_EVENT_EXEC: return {Stop::kExec};
    case PTRACE_EVENT_STOP: return {Stop::kInterrupt};
    case 0: break;
    default: return {Stop::kOther};
  }
  const bool is_end_of_call = WSTOPSIG(status) == (SIGTRAP | 0x80);
  return is_end_of_call ? Stop{Stop::kOther} : Stop{Stop::kSignal, WSTOPSIG(status)};
}

Tracee::Frame Tracee::frame_of_call() const { return {entry_.rip, entry_.rsp, entry_.rbp}; }

bool Tracee::is_reported_call() const {
  unsigned long data = 0;
  ptrace(PTRACE_GETEVENTMSG, id_, nullptr, &data);
  return data != 0;
}

Call Tracee::begin_call() {
  const Registers& r = entry_ = get_registers(id_);
  has_executed_ = false;
  return call_ = {static_cast<long>(r.orig_rax), {r.rdi, r.rsi, r.rdx, r.r10, r.r8, r.r9}};
}

std::int64_t Tracee::run_to_end_of_call() const {
  ptrace(PTRACE_SYSCALL, id_, nullptr, nullptr);
  wait();
  return static_cast<std::int64_t>(get_registers(id_).rax);
}

/// Makes the thread repeat the program's call, and stops it at the entry again. No signal handler
/// may run in between.
void Tracee::rewind() {
  Registers r = entry_;
  r.rip -= kSyscallInstructionSize;
  r.rax = entry_.orig_rax;
  r.orig_rax = kNoCall;
  set_registers(id_, r);
  const std::uint64_t mask = set_signal_mask(id_, ~std::uint64_t{0});
  do {
    resume();
  } while (wait().kind != Stop::kSyscall);
  set_signal_mask(id_, mask);
  has_executed_ = false;
}

void Tracee::cancel_interrupt() {
  begin_call();
  execute({});
  rewind();
}

void Tracee::pass(const Call& call) {
  if (has_executed_) rewind();
  if (call == call_) return;
  Registers r = entry_;
  r.orig_rax = static_cast<std::uint64_t>(call.number);
  set_arguments(r, call.arguments);
  set_registers(id_, r);
}

std::int64_t Tracee::execute(const Call& call) {
  pass(call);
  has_executed_ = true;
  return run_to_end_of_call();
}

void Tracee::finish(std::int64_t result) {
  // The kernel restarts a call only from its end, so a call that is skipped must get there.
  const bool restarts = result <= kRestartIfAllowed && result >= kRestartWithoutHandler;
  if (restarts && !has_executed_) execute({});
  Registers r = entry_;
  r.rax = static_cast<std::uint64_t>(result);
  if (!has_executed_) r.orig_rax = kNoCall;
  set_registers(id_, r);
}

pid_t Tracee::child() const {
  unsigned long id = 0;
  ptrace(PTRACE_GETEVENTMSG, id_, nullptr, &id);
  return static_cast<pid_t>(id);
}

void Tracee::finish_fork(std::int64_t result) const {
  run_to_end_of_call();
  Registers r = get_registers(id_);
  r.rax = static_cast<std::uint64_t>(result);
  set_registers(id_, r);
}

siginfo_t Tracee::signal_info() const {
  siginfo_t info = {};
  ptrace(PTRACE_GETSIGINFO, id_, nullptr, &info);
  return info;
}

void Tracee::set_signal_info(const siginfo_t& info) const {
  ptrace(PTRACE_SETSIGINFO, id_, nullptr, &info);
}

bool Tracee::emulate_counter(int signal, const std::function<std::uint64_t()>& ticks) const {
  if (signal != SIGSEGV && signal != SIGILL) return false;
  Registers r = get_registers(id_);
  unsigned char code[3] = {};
  read_memory(id_, r.rip, code, sizeof code);
  const bool rdtsc = signal == SIGILL ? code[1] == kHiddenRdtsc : code[1] == 0x31;
  const bool rdtscp =
      (signal == SIGILL ? code[1] == kHiddenRdtscp : code[1] == 0x01) && code[2] == 0xf9;
  if (code[0] != 0x0f || (!rdtsc && !rdtscp)) return false;
  const std::uint64_t value = ticks();
  r.rax = value & 0xffffffff;
  r.rdx = value >> 32;
  if (rdtscp) r.rcx = 0;
  r.rip += rdtscp ? 3 : 2;
  set_registers(id_, r);
  return true;
}

}  // namespace seedbed::tracer
