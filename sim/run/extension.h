// What the final checks require of the run itself: an audit that may extend it, and further reads.
#pragma once

#include "sim/run/run.h"

namespace seedbed {

/// When the last fault ended, including the backlog that it left on disks and links.
Time end_of_faults(const Run& run);

/// Whether the scenario evaluates `recovery`, if its faults leave enough servers.
bool checks_recovery(const Scenario& scenario);
/// Whether the scenario demonstrates a different violation. That changes nothing in its run, but
/// the duties of the audit are then not part of its verdict.
bool expects_other_than_recovery(const Scenario& scenario);
/// Whether that check includes the final audit.
bool is_audited(const Scenario& scenario);
/// Whether the run decides, when its clients are due to stop, if they should continue.
bool may_extend_recovery(const Scenario& scenario);
/// Also requires clients that can be told so, which those of a plugin need not be.
bool can_extend(const Run& run);

/// Whether clients must help to reveal lost writes (sim/workload/witnesses.h), because neither the
/// scenario's other checks nor the protocol's own count would.
bool needs_witnesses(const Scenario& scenario);

}  // namespace seedbed
