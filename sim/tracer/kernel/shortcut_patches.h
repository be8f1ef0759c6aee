// Decides which calls of a process get a shortcut, and maps what they need into it.
#pragma once

#include "sim/tracer/kernel/task.h"

namespace seedbed::external::shortcuts {

/// Counts the call at which the task has stopped, and patches its place if that is used often.
void patch_if_frequent(Task& task);

}  // namespace seedbed::external::shortcuts
