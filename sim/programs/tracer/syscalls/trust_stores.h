// Lets programs trust the run's certificate authority, without changing any of their files.
#pragma once

#include "sim/programs/tracer/syscalls/node_path.h"

namespace seedbed::tracer {

/// If a program is about to read a trust store, this redirects the path to a copy that also has
/// the authority, and returns true.
bool redirect_trust_store(Task& task, NodePath& path);

}  // namespace seedbed::tracer
