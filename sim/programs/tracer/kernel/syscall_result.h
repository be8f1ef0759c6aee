// What the handler of a system call returns: a value, an error, or a request to let the kernel
// execute the call or to block the thread.
#pragma once

#include <concepts>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <variant>

#include "sim/programs/os/nanoseconds.h"
#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

/// An error of a system call. A handler may return it or throw it.
struct Errno {
  int number = 0;
};

/// The kernel executes the program's call, which must not block.
struct Native {
  /// Replaces it. This is only for a call that does not return, as the arguments are not restored.
  std::optional<Call> instead = {};
};

/// The call returns 0 after the other runnable threads have had a turn.
struct Yield {};

/// A time on the monotonic clock, or on the wall clock, whose jumps it then follows.
struct Deadline {
  os::Nanoseconds time = os::kNever;
  bool is_wall = false;
};

/// Bit N - 1 stands for signal N.
using SignalSet = std::uint64_t;

/// The thread waits while the node's other threads run and time passes.
struct Blocked {
  enum class OnSignal : std::uint8_t { kFail, kRestart, kKeepWaiting };
  struct Futex {
    std::uint64_t address = 0;
    std::uint32_t value = 0, bits = 0;
    bool is_private = false;
  };
  struct Signals {
    SignalSet awaited = 0;  // These make it ready instead of interrupting it.
  };
  struct Sync {
    int number = 0;
  };
  struct RecordLock {
    pid_t holder = 0;  // The real id of the process that has it.
  };
  struct Vfork {
    int child = 0;
  };
  struct Postponed {
    os::Nanoseconds asked = 0;  // The deadline that Go's monitor thread has asked for.
  };
  /// No system call waits: the thread just continues when the wait ends.
  struct Paused {};

  /// Returns null if it waits for something else.
  template <class Kind>
  const Kind* as() const {
    return std::get_if<Kind>(&kind);
  }

  Deadline deadline = {};
  std::int64_t result = 0;  // What the call returns at the deadline.
  /// It is tested whenever something has happened. Once it holds, the handler is called again.
  std::function<bool()> is_ready = {};
  OnSignal on_signal = OnSignal::kFail;
  std::optional<SignalSet> mask = {};  // Replaces the thread's signal mask during the wait.
  std::function<void()> on_end = {};   // Called if the deadline or a signal ends the wait.
  bool is_io = false;                  // Whether it waits for a disk, a stream or a child.
  std::variant<std::monostate, Futex, Signals, Sync, RecordLock, Vfork, Postponed, Paused> kind =
      {};
};

class SyscallResult : public std::variant<std::int64_t, Native, Yield, Blocked> {
 public:
  /// A negative value is an error, as in the kernel.
  SyscallResult(std::integral auto value) : variant(static_cast<std::int64_t>(value)) {}
  SyscallResult(Errno error) : variant(std::int64_t{-error.number}) {}
  SyscallResult(Native native) : variant(native) {}
  SyscallResult(Yield yield) : variant(yield) {}
  SyscallResult(Blocked blocked) : variant(std::move(blocked)) {}
};

}  // namespace seedbed::tracer
