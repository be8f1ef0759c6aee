// Recognises a thread that spins until another one changes memory. Its registers and memory then
// repeat with a short period, so the thread can be held at a fixed point of its loop, whenever it
// was interrupted.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <vector>

#include "sim/programs/tracer/ptrace/tracee.h"

namespace seedbed::tracer {

class Spin {
 public:
  /// Steps through some of a stopped thread's instructions, which does not change what it computes.
  /// `earlier_holds` selects the point of the loop at which the thread is held. It must vary,
  /// because the thread may own a lock at some points that the others need to end the loop.
  Spin(const Tracee& tracee, std::uint64_t earlier_holds);

  /// Whether the thread is in a loop that changes nothing.
  bool is_periodic() const { return !cycle_.empty(); }
  /// Whether it has told the CPU that it is spinning, perhaps while it counts its attempts.
  bool has_paused() const { return has_paused_; }
  /// Runs one more round of a periodic loop. Returns false as soon as the thread leaves it.
  bool continues();
  /// Returns the stop that has interrupted the steps, such as a signal. The caller must handle it.
  std::optional<Stop> interruption() const { return interruption_; }

 private:
  struct State {
    std::uint64_t instruction = 0;  // It orders the states, because a register may hold a real id.
    std::uint64_t registers = 0;    // Their hash.
    auto operator<=>(const State&) const = default;
  };

  std::vector<State> find_cycle();
  bool follows(const std::vector<State>& states, std::size_t steps);
  bool step();
  State state() const;

  const Tracee* tracee_;
  std::vector<State> cycle_;  // It begins with the state in which the thread is held.
  bool has_paused_ = false;
  std::optional<Stop> interruption_;
};

}  // namespace seedbed::tracer
