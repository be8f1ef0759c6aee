// Tells whether a program's files are ready, without running the program.
#pragma once

#include <memory>
#include <optional>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

/// A file that a thread waits for. It stays open for as long as this exists.
class WatchedFile {
 public:
  WatchedFile(Task& task, int descriptor, os::Events interest);

  /// Returns the events of interest that the file has, and its errors.
  os::Events events() const;

 private:
  std::shared_ptr<File> file_;
  os::Events interest_;
};

/// Returns the object that computes the file's readiness, or null if the kernel does.
os::Pollable* simulated_readiness(Task& task, const File& file);

/// Blocks a call that reads or writes until the file has these events, and then repeats it. The
/// call fails with EAGAIN after the timeout.
Blocked wait_for_file(Task& task, int descriptor, os::Events events,
                      os::Nanoseconds timeout = os::kNever);

/// Reads the signal mask of a call such as ppoll.
std::optional<SignalSet> read_wait_mask(const Task& task, UserPtr<SignalSet> mask,
                                        std::size_t size);
/// Completes a poll that has found nothing: it returns 0, or waits as `blocked` describes.
SyscallResult wait_for_events(Task& task, os::Nanoseconds timeout, Blocked blocked);

}  // namespace seedbed::tracer
