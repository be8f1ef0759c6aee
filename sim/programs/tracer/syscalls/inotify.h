// The kernel reports IN_DELETE_SELF only when a file's last reference is gone, but the undo log
// holds each file that has unsynced data. So the tracer watches a proxy file with the
// program's own instance, removes that, and gives its event the number of the original watch.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "sim/programs/tracer/syscalls/buffers.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer::inotify {

/// Returns the real inode if the file is watched and this is its only name, and otherwise 0.
std::uint64_t watched_by_last_name(const Task& task, const std::string& real);
/// Takes that result, once the name is gone. As on Linux, the event waits while the file is open.
void on_removal(const Task& task, std::uint64_t inode);
/// Whether `on_close` must follow each `close`.
bool awaits_close(const Task& task);
void on_close(const Task& task);
/// Completes a read of any real event file that is ready.
SyscallResult read(Task& task, const std::shared_ptr<File>& file, const Buffers& buffers);

}  // namespace seedbed::tracer::inotify
