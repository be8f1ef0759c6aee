// When a file of an image or a mount is copied to be changed, its open descriptors move along. Each
// process catches up at its next system call. A mapping keeps the old contents.
#pragma once

#include <string>

#include "sim/programs/tracer/kernel/kernel.h"

namespace seedbed::tracer {

/// Lets the descriptor stand for another real file, with the same flags and position.
bool reopen(Task& task, int descriptor, const std::string& real);
void follow_moved_files(Task& task);
/// Whether that function has anything to do.
bool has_moved_files(const Task& task);
/// Call this before a descriptor is used to change or lock its file.
void move_up(Task& task, int descriptor);

}  // namespace seedbed::tracer
