// Writes the record of sim/verdict/disturbances.h.
#pragma once

#include "sim/run/run.h"
#include "sim/verdict/disturbances.h"

namespace seedbed::detail {

verdict::Disturbances disturbances_of(const Run& run);

/// A broken link impairs only one of its ends, so the smaller side is blamed.
std::vector<NodeId> impaired_by(const FaultRecord& fault);

/// A search chooses faults that a protocol need not survive, so it accepts any possible exemption.
bool has_drawn_faults(const Scenario& scenario);
/// Whether a fault may affect no node, as those of a swarm may.
bool has_optional_faults(const Scenario& scenario);
/// The backlog of a slow disk or link, and a stream's next retransmission, come after the fault.
Duration longest_backlog(const WorldConfig& world);

}  // namespace seedbed::detail
