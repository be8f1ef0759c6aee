// The boot of an application. It lasts until every service is available, or until one reports
// `setup_complete`, which may take longer than the warm-up.
//
// That wait must not use up `duration`. So whenever the services wait only for their timers, those
// fire at once, and the programs' clocks move ahead instead of the true time.
//
// A service that does not start is a mistake in the scenario, unless it starts with another seed.
#pragma once

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// A server that a fault has taken down does not count, because it may never return.
bool are_servers_available(const World& world, Duration margin);
bool has_booted(const World& world, const ServerJournal& journal);
/// Skips the time until the next timer of a service, if the boot would otherwise be late.
void hasten_boot(Run& run, ServerJournal& journal);
/// If a service has failed to start, this reports a violation of `healthy` or throws CannotRun.
void judge_boot(Run& run, ServerJournal& journal);

}  // namespace seedbed::servers
