// Tells a change of the members that is stuck from one whose command is wrong. It is stuck if that
// command has worked before, and an attempt fails that began after this time:
//
//   the other faults end --- the recovery time --- the usual length of such a change ---|
//
// The change is then given up, so that the audit can follow.
#pragma once

#include <optional>

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Call it before each action of the run, and after each event.
void watch_member_changes(Run& run, ServerJournal& journal);

/// Continues a run without faults until it has carried out the change, and returns how long that
/// took, or nothing if it has not succeeded within kLongestMeasurement.
std::optional<Duration> measure_change(Run& run, NodeId member, bool adds);
inline constexpr Duration kLongestMeasurement = 66_s;

}  // namespace seedbed::servers
