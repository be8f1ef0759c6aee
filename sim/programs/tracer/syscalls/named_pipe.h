// Opening a named pipe, which waits for the other end.
#pragma once

#include <optional>

#include "sim/programs/tracer/syscalls/node_path.h"

namespace seedbed::tracer {

/// Returns nothing unless this opens an end of a named pipe in the node's folders.
std::optional<SyscallResult> open_named_pipe(Task& task, int folder, const NodePath& path,
                                             Flags flags);

}  // namespace seedbed::tracer
