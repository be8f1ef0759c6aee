// The workloads of coordination services. They use the messages of sim/interfaces/values.h.
#pragma once

#include "sim/workload/workload.h"

namespace seedbed::detail {

extern const Workload kLockWorkload;
extern const Workload kQueueWorkload;
extern const Workload kWatchWorkload;

/// Requires the workload `watch`.
bool may_compact_at_restart(const WorkloadConfig& config);

}  // namespace seedbed::detail
