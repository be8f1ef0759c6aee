// Clients are served as long as some members are whole, so the audit also asks each member by
// itself:
//
//   final reads --> ask every member --+-- they agree --> repeat the final reads if they came too
//   early
//                          ^           |
//                          '- a pause -+-- they differ, and the recovery time has not passed
//
// It asks for the workload's data, and for the output of `with.view`.
#pragma once

#include <optional>

#include "sim/programs/servers/node/server_journal.h"
#include "sim/run/run.h"

namespace seedbed::servers {

/// Call it after each event.
void advance_replica_audit(Run& run, ServerJournal& journal);
/// Asks the members once, before the final reads are due. Call it after each event, until it
/// returns whether they agree. Reset the audit afterwards, unless it has passed as a whole.
std::optional<bool> compare_members_early(Run& run, ServerJournal& journal);

inline bool is_replica_audit_open(const ServerJournal& journal) {
  using enum ReplicaAudit::Stage;
  return journal.cluster.audit.stage != kNotBegun && journal.cluster.audit.stage != kOver;
}

}  // namespace seedbed::servers
