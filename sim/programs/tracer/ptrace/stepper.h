// Runs a stopped thread one instruction at a time, which does not change what it computes.
//
//   for (Stepper stepper(tracee); stepper.next().is_safe && !stepper.step();) ++instructions;
#pragma once

#include <cstdint>
#include <optional>

#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

inline constexpr std::uint64_t kTrapSignal = std::uint64_t{1} << (SIGTRAP - 1);

struct Instruction {
  std::uint64_t address = 0;
  bool is_safe = false;  // It does the same in a single step as without one.
  bool is_breakpoint = false, is_pause = false, is_atomic = false;
  bool is_in_stub = false;         // The stubs change the clocks, which all threads share.
  std::uint64_t repeated_end = 0;  // The address after a string instruction with a `rep` prefix.
};

Instruction instruction_at(pid_t thread, std::uint64_t address);

/// A step raises SIGTRAP, and the kernel would reset the handler of a blocked one.
class TrapUnblocked {
 public:
  explicit TrapUnblocked(pid_t thread);
  TrapUnblocked(const TrapUnblocked&) = delete;
  TrapUnblocked& operator=(const TrapUnblocked&) = delete;
  ~TrapUnblocked();

 private:
  pid_t thread_;
  std::uint64_t mask_;
};

class Stepper {
 public:
  /// No instruction is safe if a signal is due, or if the program ignores SIGTRAP.
  explicit Stepper(const Tracee& tracee);

  const Instruction& next() const { return next_; }
  /// Executes that instruction, with all of its repetitions. Returns a stop that has prevented it.
  std::optional<Stop> step();

 private:
  std::optional<Stop> run_to(std::uint64_t address) const;

  const Tracee& tracee_;
  Instruction next_;
  std::optional<TrapUnblocked> unblocked_;
};

/// Returns the place at which a stopped thread continues.
Tracee::Frame present_frame(pid_t thread);

}  // namespace seedbed::tracer
