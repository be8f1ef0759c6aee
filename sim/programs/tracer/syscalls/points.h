// Names the system calls that have an effect outside their process. Faults can strike before them.
#pragma once

#include <string>

#include "sim/programs/tracer/kernel/task.h"

namespace seedbed::tracer {

/// Returns the name of the call that the thread is about to make, such as "sync /data/wal/*.log",
/// "send db:5432" or "log accepted order *". It is "" for a call that is no point.
std::string point_of(Task& task);

}  // namespace seedbed::tracer
