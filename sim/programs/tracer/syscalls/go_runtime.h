// Shortcuts that make Go programs faster. The handlers of the affected calls use them.
#pragma once

#include <optional>
#include <vector>

#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer::go {

/// With ProgramOptions::go_direct_io, the descriptors from here on belong to Go's network poller,
/// which uses them without stops.
constexpr int kFirstDirectDescriptor = 3072;

std::vector<FilterRule> filter_rules(const ProgramOptions& options);
void on_exec(Task& task);

/// Moves a new descriptor of the poller to the direct range. Returns its number.
int move_to_direct_range(Task& task, int descriptor, bool closes_on_exec);
/// Lets the placeholder of a TCP connection in that range carry its bytes.
void bridge_if_direct(Task& task, int descriptor);
/// Ends the run if another kind of descriptor has reached that range.
void check_descriptor(const Task& task, std::int64_t descriptor);

/// Returns a longer wait if this is a sleep of the runtime's monitor thread that has no work.
std::optional<Blocked> postpone_monitor(Task& task, os::Nanoseconds duration);
/// The monitor is needed when a thread blocks in I/O, to hand its processor to another thread.
void wake_monitor(Task& task);

/// Go rounds the timeout of its poller down, and then waits for another millisecond. This joins the
/// two waits.
os::Nanoseconds poll_timeout(const Task& task, os::Nanoseconds asked);

}  // namespace seedbed::tracer::go
