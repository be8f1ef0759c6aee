// Tells servers that are too slow for their load from servers that are broken.
#pragma once

#include "sim/run/run.h"
#include "sim/verdict/next_step.h"

namespace seedbed {

/// Whether the operation has taken more than half of its timeout.
bool takes_long(const Run& run, const Operation& op);
using IsSlow = bool (*)(const Run& twin, const Operation& op);
/// Whether requests are slow even in a twin without faults. With `at_all_retries`, its load is that
/// of clients that retry as often as they may, at which an overload sustains itself.
bool lacks_capacity(const Run& run, bool at_all_retries, IsSlow is_slow);
/// How long a backlog may take to drain. At worst, a replica catches up on all operations that
/// began during the faults or the planned recovery phase, one per round trip.
Duration longest_drain(const Run& run);
/// Takes a second run to find `Evidence::undisturbed_successes`.
std::size_t undisturbed_successes(const Run& run, Time due);
/// Returns that number for a finished run, if its system sheds load and seems to have collapsed.
std::optional<std::size_t> baseline_for_collapse(const Run& run);

}  // namespace seedbed
