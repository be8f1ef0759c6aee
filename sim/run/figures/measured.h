// What the metrics of a run are taken from. Seedbed may extend a run, and change its network and
// its load, to decide `recovery`. None of that is measured.
#pragma once

#include <algorithm>
#include <vector>

#include "sim/run/run.h"
#include "sim/run/runtime.h"

namespace seedbed {

/// Real programs do not run twice, so only their extended run shows how things ended.
inline const Run& ended_as_planned(const Run& run) {
  return run.as_planned().over() ? run.as_planned() : run;
}

/// These include the operations of an extension.
inline std::vector<Operation> workload_operations(const Run& run) {
  std::vector<Operation> operations = run.world().history().operations();
  detail::runtime_of(run.scenario()).keep_workload_operations(run.scenario(), operations);
  return operations;
}

inline std::vector<Operation> measured_operations(const Run& run) {
  std::vector<Operation> operations = workload_operations(ended_as_planned(run));
  const OperationId end = run.as_planned().world().history().invocations();
  operations.erase(std::ranges::lower_bound(operations, end, {}, &Operation::id), operations.end());
  return operations;
}

}  // namespace seedbed
