// Most operations are addressed to the service. Some are addressed to one server, and nobody else
// can answer them.
#pragma once

#include "sim/workload/workload.h"
#include "sim/world/history.h"

namespace seedbed {

/// The only server that can answer this operation; nobody if any of them can.
NodeId addressee_of(const Workload& workload, const Operation& op);

}  // namespace seedbed
