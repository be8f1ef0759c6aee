#include "sim/programs/program_auditor.h"

#include <algorithm>

#include "sim/audit/overload.h"

namespace seedbed::programs {

namespace {

/// The client library of a real server has timeouts of its own, but only adapters use one.
bool was_abandoned(const Workload& workload, const Operation& op) {
  return !workload.runs_commands && op.completion == Completion::kInfo &&
         op.returned_at != Time::never();
}

/// The requests may delay each other so much that not even the first one succeeds.
bool is_slow_in_program(const Run& twin, const Operation& op) {
  return takes_long(twin, op) || was_abandoned(*twin.scenario().workload->kind, op);
}

/// A second run is made only if requests may have been slow before any fault.
bool may_be_slow_without_faults(const verdict::Case& c) {
  const Time first_fault = c.evidence.faults.first.value_or(c.evidence.now);
  const auto is_slow = [&](const Operation& op) {
    return was_abandoned(*c.promise.workload, op) ||
           std::min(op.returned_at, c.evidence.now) - op.invoked_at > c.promise.timeout / 2;
  };
  std::size_t quick = 0;
  for (const Operation& op : c.evidence.operations) {
    if (op.returned_at >= first_fault) continue;
    if (is_slow(op)) return true;
    ++quick;
  }
  return quick < verdict::kEnough && std::ranges::any_of(c.evidence.operations, is_slow);
}

}  // namespace

verdict::Overload ProgramAuditor::diagnose_overload(const Run& run, const verdict::Case& c) const {
  if (!may_be_slow_without_faults(c) || !lacks_capacity(run, true, is_slow_in_program)) return {};
  return {"requests time out even without faults", true};
}

}  // namespace seedbed::programs
