// The breakpoints at Go's locks and channels. Holding a thread there is enough to make its
// goroutine late, because the runtime's other threads take over the rest.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "sim/programs/tracer/kernel/hold_rule.h"

namespace seedbed::tracer {

class Task;

/// The sites by their addresses. It is set once the breakpoints of a process have been chosen.
using GoStops = std::optional<std::map<std::uint64_t, std::string>>;

/// Sets the breakpoints that the rule lists, or else a random part of all.
void arm_go_stops(Task& any_thread, const HoldRule& rule);
/// Returns the site, or "" if the trap at this address has another cause.
std::string on_go_breakpoint(Task& task, std::uint64_t address, const HoldRule& rule);

}  // namespace seedbed::tracer
