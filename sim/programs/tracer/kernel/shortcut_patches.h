// Decides which calls of a process get a shortcut, and maps what they need into it.
#pragma once

#include "sim/programs/tracer/kernel/task.h"

namespace seedbed::tracer::shortcuts {

/// Counts the call at which the task has stopped, and patches its place if that is used often.
void patch_if_frequent(Task& task);

}  // namespace seedbed::tracer::shortcuts
