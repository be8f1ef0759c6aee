// What happened in a run as lines of a scenario: faults with the nodes that they hit, operations,
// and what became of messages. Read again, they mean the same.
//
//   line_of(record, ended_at, names);    // "{ at: 5.2s, crash: n3, for: 1.8s }"
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/node_names.h"
#include "sim/chaos/fault.h"
#include "sim/workload/config.h"
#include "sim/world/decision.h"

namespace seedbed {

/// `fault` at that time.
std::string line_of(Time at, const Fault& fault, const NodeNames& names);
std::string line_of(const ListedOperation& operation, const NodeNames& names = {~0U});
std::string line_of(const Decision& decision, const NodeNames& names);

}  // namespace seedbed
