// The one owner of the phases of a run of real servers.
//
//   install -> boot -> set up -> faults -> recover -> audit -> done
//                                  ^---------------------------'
//
// Installing takes no simulated time, and precedes a machine's first boot. The owner begins each
// later phase, and tells the test commands' machine with a BeginPhase. That machine reports when
// its part is over, and reads no state of the run. The last three phases can be repeated.
#pragma once

#include "sim/run/run.h"

namespace seedbed::detail {

/// Reports what the user's tests have found, and begins the next phase if it is due.
void advance_phases(Run& run);
/// Whether the run must go on beyond its planned end.
bool has_open_phase(const Run& run);
/// Begins another round after an audit, in which the caller injects faults for this long.
void repeat_phases(Run& run, Duration length);

}  // namespace seedbed::detail
