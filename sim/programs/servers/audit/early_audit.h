// `settle` gives the servers time to converge, which most of them do not need. So the audit of an
// episode first takes place at once. Only a pass counts: after any other result, the audit waits
// for `settle` and reads again, without any load between.
#pragma once

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Call it after each event of an audit. It returns true at most once for each. What it does to the
/// run does not depend on later episodes, so a failure replays without them.
bool passes_early_audit(Run& run, ServerJournal& journal);

}  // namespace seedbed::servers
