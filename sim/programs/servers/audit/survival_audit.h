// A member that a fault has left stuck or hollow goes unnoticed while the others answer for it. So
// if the cluster promises to survive a loss, an audit that has passed takes healthy members away,
// until the quorum needs all the rest. The clients then write and read again, and the audit
// repeats.
#pragma once

#include <string>
#include <vector>

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Whether the audits of this scenario take members away, unless its faults have already done so.
bool audits_survival(const Scenario& scenario);
/// Whether members that were away may return, for the run to go on. To them, that is a pause.
bool may_bring_back(const Scenario& scenario);

/// Returns the members to take away now, which may be none.
std::vector<NodeId> members_to_take_away(const Run& run, const ServerJournal& journal);
/// Each of these follows an audit that has passed, and begins another one. References to the run's
/// scenario become invalid.
void take_away(Run& run, ServerJournal& journal, const std::vector<NodeId>& members);
void bring_back(Run& run, ServerJournal& journal);
/// Does all that for a run without audited episodes. Call it after each event.
void advance_survival_audit(Run& run, ServerJournal& journal);

}  // namespace seedbed::servers
