// Lets an episode wait for a fault with `times`, and with `confirm` looks for leaks meanwhile:
//
//   count -> `times` faults -> rest -> half of `confirm` -> count -> the other half -> rest
//
// A resource stays a suspect while it has grown by at least one for every four faults of each
// batch. The series ends as soon as there is no suspect, so a correct service pays only for
// `times`. The load goes on during a rest, which gives timeouts the time to release things, and
// pools the time to fill.
#pragma once

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Call it after each event of an episode. Returns whether a fault is still being repeated.
bool advance_repeated_faults(Run& run, ServerJournal& journal);

Violation describe_leak(const Run& run, const Leak& leak);
Violation describe_suspicion(const Leak& leak);

}  // namespace seedbed::servers
