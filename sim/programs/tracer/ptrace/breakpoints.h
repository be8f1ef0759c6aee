// The breakpoints of one process. Only one thread runs at a time, so none can miss a breakpoint
// while another one steps over it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>

#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

class Breakpoints {
 public:
  /// The state of a thread before the instruction at a breakpoint.
  struct Hit {
    Tracee::Frame frame = {};
    std::uint64_t argument = 0, result = 0;
    /// It is false if the breakpoint has been removed, or if `interruption` has come first.
    bool has_passed = false;
    std::optional<Stop> interruption = {};
  };

  /// `thread` is any stopped thread of the process.
  bool insert(pid_t thread, std::uint64_t address);
  void remove(pid_t thread, std::uint64_t address);
  void remove_all(pid_t thread);
  /// Executes the replaced instruction. Returns nothing if the SIGTRAP has another cause.
  std::optional<Hit> step_over(const Tracee& thread);

 private:
  /// The replaced bytes. The address of a removed breakpoint stays, because its trap may be
  /// pending.
  std::map<std::uint64_t, std::optional<std::uint8_t>> replaced_;
};

/// Returns the frame of a thread with a SIGTRAP, as it was before the instruction of a breakpoint.
Tracee::Frame frame_before_trap(pid_t thread);
/// Returns what `pthread_self` would.
std::uint64_t thread_pointer_of(pid_t thread);

}  // namespace seedbed::tracer
