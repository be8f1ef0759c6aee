// Writes to the node's disk.
#pragma once

#include <functional>
#include <optional>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

struct DiskWrite {
  std::size_t size = 0;
  std::optional<std::uint64_t> offset = {};  // By default, the file's position.
  Flags flags = 0;                           // As for pwritev2.
  /// If it is set, this receives the sync that the write needs, and the thread does not wait.
  std::optional<SyncScope>* deferred_sync = nullptr;
};

/// Writes to a file of the kind kData. `execute` writes at most the given number of bytes, or may
/// return Native if it is told that nothing has to follow.
SyscallResult write_to_disk(Task& task, int descriptor, const DiskWrite& write,
                            const std::function<SyscallResult(std::size_t, bool is_last)>& execute);

/// Returns what fsync or fdatasync of the descriptor covers, or nothing if it is not on the disk.
std::optional<SyncScope> scope_of_sync(Task& task, int descriptor, bool data_only);

/// Updates the times of a file that is being changed in /tmp or the like.
void touch_if_volatile(Task& task, int descriptor);

}  // namespace seedbed::tracer
