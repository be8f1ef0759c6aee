// Calls that would change a file outside the node. Each `protect` function runs before such a call,
// and redirects it to the node's private copy (machine/host_files.h).
// They throw the Errno with which the call would have failed on the host.
#pragma once

#include <string>

#include "sim/programs/tracer/syscalls/node_path.h"

namespace seedbed::tracer {

/// Records a change if it is outside the node, where no fault reaches it. `real` must be free of
/// symbolic links, which may lead out of the node.
void note_change(const Task& task, const std::string& real);

/// For `open` with any flags, and for `truncate`.
void protect_contents(Task& task, NodePath& path, Flags open_flags);
void protect_from_creation(Task& task, NodePath& path);
void protect_from_link(Task& task, NodePath& from, NodePath& to, bool follows);
/// For a change of the mode or the times. Returns false if the call must be skipped instead,
/// because the file has no copy.
bool protect_status(Task& task, NodePath& path, bool follows);
bool protect_status(Task& task, int descriptor);
void protect_from_removal(Task& task, NodePath& path, bool is_rmdir);
void protect_from_rename(Task& task, NodePath& from, NodePath& to);

}  // namespace seedbed::tracer
