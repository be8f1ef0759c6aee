// Tells a change of the members that is stuck from one whose command is wrong. It is stuck if that
// command has worked before, and an attempt fails that began after this time:
//
//   the other faults end --- the recovery time --- the usual length of such a change ---|
//
// The change is then given up, so that the audit can follow.
#pragma once

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Call it before each action of the run, and after each event.
void watch_member_changes(Run& run, ServerJournal& journal);

}  // namespace seedbed::servers
