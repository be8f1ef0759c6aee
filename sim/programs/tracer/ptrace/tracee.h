// One thread under ptrace. This interface hides the registers and the calling convention.
//
//   tracee.resume();
//   if (tracee.wait().kind == Stop::kSyscall) {
//     const Call call = tracee.begin_call();
//     tracee.finish(tracee.execute({SYS_getpid}));   // Any number of calls, and then the result.
//   }
#pragma once

#include <sys/types.h>
#include <sys/user.h>

#include <array>
#include <csignal>
#include <cstdint>
#include <functional>

namespace seedbed::tracer {

struct Call {
  long number = -1;
  std::array<std::uint64_t, 6> arguments = {};

  bool operator==(const Call&) const = default;
};

/// Results that make the kernel restart a call after a signal. If a handler runs, it turns the
/// last one into EINTR, and the first one too if that handler lacks SA_RESTART.
constexpr std::int64_t kRestartIfAllowed = -512, kRestartAlways = -513,
                       kRestartWithoutHandler = -514;

struct Stop {
  enum Kind : std::uint8_t {
    kSyscall,
    kNewThread,
    kFork,
    kVfork,
    kExec,
    kSignal,
    kInterrupt,
    kOther
  };
  Kind kind = kOther;
  int signal = 0;
  bool is_reported = false;  // The call has no handler; see FilterRule.
};

/// Thrown by every function that waits for a thread, if that has exited.
struct ThreadExited {
  int status = 0;
};

class Tracee {
 public:
  /// `wait` blocks until the thread stops or exits, and returns the status of waitpid.
  Tracee(pid_t id, std::function<int()> wait) : id_(id), wait_(std::move(wait)) {}
  /// Begins to trace a child and all of its descendants. Returns false and sets errno on failure.
  static bool seize(pid_t child);

  pid_t id() const { return id_; }
  /// Lets the thread run, after delivering a signal if one is given.
  void resume(int signal = 0) const;
  Stop wait() const;
  /// Makes a running thread stop with kInterrupt, unless it reaches another stop first.
  void interrupt() const;

  // --- At a system call.

  /// Removes an interrupt that came too late to stop the thread, and would shorten this call.
  void cancel_interrupt();
  bool is_reported_call() const;
  Call begin_call();
  struct Frame {
    std::uint64_t next_instruction, stack_pointer, frame_pointer;
  };
  Frame frame_of_call() const;
  /// Makes the thread execute a call that does not block, and returns its result.
  std::int64_t execute(const Call& call);
  /// Sets the result of the program's own call, and restores its arguments.
  void finish(std::int64_t result);
  /// Lets the kernel execute this call in place of the program's own, when the thread resumes. The
  /// changed arguments stay in the registers.
  void pass(const Call& call);
  /// Executes the call that the kernel would execute when the thread resumes.
  std::int64_t run_to_end_of_call() const;

  // --- At other stops.

  /// The id of the thread or process that was created.
  pid_t child() const;
  /// Completes the call that has created a process, with this result.
  void finish_fork(std::int64_t result) const;
  siginfo_t signal_info() const;
  void set_signal_info(const siginfo_t& info) const;
  /// If the signal comes from a read of the CPU's time stamp counter, completes that instruction.
  bool emulate_counter(int signal, const std::function<std::uint64_t()>& ticks) const;

 private:
  void rewind();

  pid_t id_;
  std::function<int()> wait_;
  user_regs_struct entry_ = {};  // The registers with which the program made its call.
  Call call_;
  bool has_executed_ = false;  // Whether the thread is stopped after a call instead of before it.
};

}  // namespace seedbed::tracer
