// Runs the entries of `chaos` that have an `episode`, so that one boot serves many experiments.
//
//   strike, step by step -> let the faults end -> wait until the service works -> next episode
//
// A service that does not recover is struck no more. A later restart could hide that failure, which
// the final audit reports. episode_audits.h puts that audit before each next episode.
#pragma once

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Call it after each event of the phase `faults`.
void advance_episodes(Run& run, ServerJournal& journal);

}  // namespace seedbed::servers
