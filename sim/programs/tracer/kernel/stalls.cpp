// Pauses a thread before a system call that is a point, and holds it there during a stall.
#include <algorithm>

#include "sim/programs/tracer/kernel/kernel.h"

namespace seedbed::tracer {

/// A turn reports at most one point, so that a stall knows which thread it is meant for. Other
/// threads wait until that one has gone on, and are then examined again.
bool Kernel::pauses_at_point(Task& task) {
  if (!options_.pauses_at_points || task.process.job) return false;
  if (std::exchange(task.has_reported_point, false) && !task.is_after_call) return false;
  // The thread has come back from a call if it is at its next call.
  std::string point =
      task.point_after_call.empty() ? syscalls_.point_of(task) : task.point_after_call;
  if (point.empty()) return false;
  pause(task, clocks_.after(os::kMicrosecond));
  if (!incidents_.point.empty()) return true;
  task.is_after_call = !task.point_after_call.empty();
  const bool has_second =
      point.starts_with("sync ") || point.starts_with("rename ") || point.starts_with("truncate ");
  task.point_after_call = has_second ? "after " + point : "";
  // The text of a log line already tells where it comes from.
  if (!task.is_after_call)
    task.stack = point.starts_with("log ") ? "" : task.process.unwinder.stack_of(task.tracee);
  incidents_.stack = task.stack;
  incidents_.point = std::move(point);
  task.has_reported_point = true;
  at_point_ = task.number;
  assign_stall();
  return true;
}

void Kernel::stall() {
  stalls_.push_back(kNoTask);
  assign_stall();
}

/// Gives the thread at the latest point to the oldest stall that has none.
void Kernel::assign_stall() {
  const auto stall = std::ranges::find(stalls_, kNoTask);
  const auto found = tasks_.find(at_point_);
  if (stall == stalls_.end() || found == tasks_.end()) return;
  Task& task = *found->second;
  if (!task.has_reported_point || !task.blocked) return;
  *stall = std::exchange(at_point_, kNoTask);
  task.blocked->deadline = {};
  task.blocked->is_io = true;
  syscalls_.on_long_call(task);
}

/// The thread waits for another microsecond, in which a fault can follow the stall.
void Kernel::end_stall() {
  if (stalls_.empty()) return;
  const auto found = tasks_.find(stalls_.front());
  stalls_.pop_front();
  if (found == tasks_.end() || !found->second->blocked) return;
  found->second->blocked->deadline = clocks_.after(os::kMicrosecond);
}

}  // namespace seedbed::tracer
