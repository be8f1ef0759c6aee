// Takes the steps of the fault `walk`, with the random choices of the models' quorum walk. Each
// step lets one side of the servers communicate, and ends in one of these ways:
//
//   the side is a minority       after a random time, in which its leader gets writes
//   the step is cut short        after a random time, or just after an election
//   any other                    when the side has reacted, and has acknowledged a write
//
// The reaction is an election if the side lacks the leader. Without roles, it is a few lines of the
// logs that the load does not cause. A new leader may also lose its majority at once.
#pragma once

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Call it after each event.
void advance_quorum_walk(Run& run, ServerJournal& journal);

}  // namespace seedbed::servers
