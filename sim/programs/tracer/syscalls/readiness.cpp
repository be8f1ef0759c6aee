#include "sim/programs/tracer/syscalls/readiness.h"

#include <poll.h>

#include "sim/programs/tracer/kernel/signal_file.h"

namespace seedbed::tracer {

os::Pollable* simulated_readiness(Task& task, const File& file) {
  if (SignalFile* const signals = file.kind == File::kEvents ? file.as<SignalFile>() : nullptr) {
    signals->pending = [&kernel = task.kernel, number = task.number, leader = task.process.number] {
      const auto reader = kernel.tasks().find(kernel.tasks().contains(number) ? number : leader);
      return reader == kernel.tasks().end() ? 0 : kernel.pending_signals(*reader->second);
    };
  }
  return file.simulated.get();
}

WatchedFile::WatchedFile(Task& task, int descriptor, os::Events interest)
    : file_(task.file(descriptor)), interest_(interest) {
  if (simulated_readiness(task, *file_) == nullptr) task.duplicate_of(descriptor);
}

os::Events WatchedFile::events() const {
  if (file_->simulated != nullptr)
    return file_->simulated->events() & (interest_ | os::kAlwaysReported);
  pollfd request = {*file_->duplicate, static_cast<short>(interest_), 0};
  poll(&request, 1, 0);
  return static_cast<unsigned short>(request.revents);
}

Blocked wait_for_file(Task& task, int descriptor, os::Events events, os::Nanoseconds timeout) {
  const WatchedFile watched(task, descriptor, events);
  task.hold_file(descriptor);
  return {
      .deadline = task.deadline_after(timeout),
      .result = -EAGAIN,
      .is_ready = [watched] { return watched.events() != 0; },
      .on_signal = timeout == os::kNever ? Blocked::OnSignal::kRestart : Blocked::OnSignal::kFail,
      .is_io = true};
}

std::optional<SignalSet> read_wait_mask(const Task& task, UserPtr<SignalSet> mask,
                                        std::size_t size) {
  if (!mask) return std::nullopt;
  if (size != sizeof(SignalSet)) throw Errno{EINVAL};
  return task.read(mask);
}

SyscallResult wait_for_events(Task& task, os::Nanoseconds timeout, Blocked blocked) {
  if (timeout == 0 && !task.progress.is_retry) timeout = task.polling_delay();
  blocked.deadline = task.deadline_after(timeout);
  const bool may_have_signal = blocked.mask && task.kernel.pending_signals(task) != 0;
  if (may_have_signal || !task.clocks().has_passed(blocked.deadline)) return blocked;
  if (blocked.on_end) blocked.on_end();
  return 0;
}

}  // namespace seedbed::tracer
