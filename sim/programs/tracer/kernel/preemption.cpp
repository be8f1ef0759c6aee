// Makes each instruction of a stretch a stop for hold_rule.h, by executing them singly.
//
// The steps change nothing, so a list of holds repeats a run without those that led to no hold. For
// the same reason, an instruction counts once whether or not it has a breakpoint.
#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/ptrace/stepper.h"

namespace seedbed::tracer {

bool Kernel::preempts(Task& task) {
  SEEDBED_ASSERT(task.stretch && !task.deferred, "only a thread that may resume takes steps");
  if (task.signal != 0 || !holds_everywhere()) return task.stretch.reset(), false;
  if (std::exchange(task.has_passed_call, false)) task.tracee.run_to_end_of_call();
  HoldRule& rule = holding_->rule;
  for (Stepper stepper(task.tracee); stepper.next().address != 0; ++task.stretch->steps) {
    const Instruction& next = stepper.next();
    if (!next.is_in_stub && task.stretch->ends_before(next.is_atomic)) {
      hold(task, rule.end_stretch(task.stretch), [&] {
        Tracee::Frame frame = present_frame(task.id());
        return ++frame.next_instruction, frame;  // The unwinder expects a return address.
      });
      return true;
    }
    if (next.is_breakpoint) return false;  // The stretch goes on after the breakpoint.
    if (!next.is_safe || !rule.spend_step(*task.stretch) || (task.deferred = stepper.step())) break;
  }
  return task.stretch.reset(), false;
}

}  // namespace seedbed::tracer
