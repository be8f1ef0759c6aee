// Tells servers that are too slow for their load from servers that are broken.
#pragma once

#include "sim/run/run.h"
#include "sim/verdict/next_step.h"

namespace seedbed {

verdict::Overload diagnose_overload(const Run& run, const verdict::Case& c);
/// How long a backlog may take to drain. At worst, a replica catches up on all operations that
/// began during the faults or the planned recovery phase, one per round trip.
Duration longest_drain(const Run& run);
/// Takes a second run to find `Evidence::undisturbed_successes`.
std::size_t undisturbed_successes(const Run& run, Time due);
/// Returns that number for a finished run, if its system sheds load and seems to have collapsed.
std::optional<std::size_t> baseline_for_collapse(const Run& run);

}  // namespace seedbed
