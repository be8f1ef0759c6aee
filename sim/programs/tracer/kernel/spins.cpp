// Looks for a spin in a thread that computes without system calls. The host decides when and how
// often, so a probe either has an effect that is the same at any moment, or says that it may vary.
#include <algorithm>

#include "sim/programs/tracer/kernel/kernel.h"
#include "sim/programs/tracer/ptrace/spin.h"

namespace seedbed::tracer {

/// An interrupt can shorten a call that the tracer has let through, such as a read. The thread has
/// left that call once its time in user mode has grown, and the next such call stops it first.
void Kernel::probe_if_due(const Task& task) {
  constexpr os::Nanoseconds kFirstProbe = 20 * os::kMillisecond;
  const os::Nanoseconds now = watchdog_->cpu_time(CpuClock::kUserMode, task.process.id);
  if (!stall_.first_user_time) stall_.first_user_time = now;
  const os::Nanoseconds used = now - *stall_.first_user_time;
  if (!may_interrupt_ || used < std::max(stall_.next_probe, kFirstProbe)) return;
  stall_.next_probe = std::min(4 * used + 100 * os::kMillisecond, used + os::kSecond);
  has_interrupted_ = true;
  task.tracee.interrupt();
}

/// Whether another thread or a timer could end a loop of this thread.
bool Kernel::may_be_released(const Task& task) const {
  return tasks_.size() > 1 || std::ranges::any_of(task.process.timers, [](const auto& timer) {
           return timer.second.deadline.time != os::kNever;
         });
}

/// Returns whether the thread should be resumed at once; otherwise it has been paused, or has
/// reached another stop.
bool Kernel::on_interrupt(Task& task) {
  task.deferred.reset();
  if (!std::exchange(has_interrupted_, false)) return true;  // It was meant for an earlier stall.
  Spin spin(task.tracee, task.spin_holds);
  if ((task.deferred = spin.interruption())) return task.deferred->kind == Stop::kInterrupt;
  if (is_in_shortcut() || stall_.shortcuts != shortcuts_so_far()) return true;
  if (!spin.is_periodic())
    return !may_be_released(task) || !preempt_if_due(task, spin.has_paused());
  if (!may_be_released(task)) throw os::ProgramFailed("is in an endless loop that changes nothing");
  ++task.spin_holds;
  pause(task, {}, [&task, spin]() mutable {
    const bool has_left = !spin.continues();
    task.deferred = spin.interruption();
    return has_left;
  });
  return false;
}

/// A loop that counts its rounds has no fixed point, so it is preempted wherever it is. Many locks
/// spin only for a while, so a run that is still exact gives such a loop time to end.
bool Kernel::preempt_if_due(Task& task, bool has_paused) {
  constexpr os::Nanoseconds kLongestComputation = 5 * os::kSecond,
                            kPreemption = 100 * os::kMillisecond;
  constexpr os::Nanoseconds kTick = os::kSecond / Watchdog::kTicksPerSecond;
  const os::Nanoseconds used = stall_.used();
  stall_.pausing_since = has_paused ? std::min(stall_.pausing_since, used) : os::kNever;
  // The loop may wait for a held thread, whose hold ends only if time passes.
  os::Nanoseconds end_of_hold = os::kNever;
  for (const auto& [number, other] : tasks_) {
    if (!clocks_.has_passed(other->held_until))
      end_of_hold = std::min(end_of_hold, other->held_until.time);
  }
  const bool has_held_thread = end_of_hold != os::kNever;
  const os::Nanoseconds patience = !nondeterminism_.empty() ? 0
                                   : has_held_thread        ? 200 * os::kMillisecond
                                                            : 2 * os::kSecond;
  const bool spins = has_paused && used - stall_.pausing_since >= patience;
  if (!spins && task.spin_time + used < kLongestComputation) return false;
  note_nondeterminism("had a thread that seemed to spin, and was preempted at a point that varies");
  task.spin_time += std::max(used, kTick);
  if (has_held_thread) pause(task, {end_of_hold});
  else pause(task, clocks_.after(kPreemption), [] { return true; });
  return true;
}

}  // namespace seedbed::tracer
