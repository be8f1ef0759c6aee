// Counts the writes of a linearizable key-value history, at a fraction of an audit's cost.
#pragma once

#include <map>
#include <optional>

#include "sim/check/history/families.h"
#include "sim/check/linearizability/kv_linearizability.h"
#include "sim/workload/metrics/outcome.h"
#include "sim/workload/metrics/write_counts.h"

namespace seedbed::detail {

/// The budget is linear, so that counting never costs as much as a hard search.
inline constexpr std::uint64_t kStepsPerAuditedOperation = 1'000;

/// Has a result only if every write is verified: the history is linearizable, and a read from
/// `settled` on follows each of its acknowledged writes.
inline std::optional<metrics::WriteCounts> count_linearized_writes(
    std::span<const Operation> operations, Time settled) {
  metrics::WriteCounts counts;
  std::map<kv::Key, std::uint64_t> last_read;
  for (auto op = operations.rbegin(); op != operations.rend(); ++op) {
    if (!metrics::succeeded(*op)) continue;
    if (op->command.function == kv::Function::kRead) {
      if (op->invoked_at >= settled) last_read.try_emplace(op->command.key, op->invoked);
    } else if (op->returned < last_read[op->command.key]) {
      ++counts.acknowledged;
    } else {
      return std::nullopt;
    }
  }
  const SearchBudget budget{.steps = kStepsPerAuditedOperation * operations.size()};
  const auto check = linked_checks().kv_linearizable;
  if (check == nullptr || check(operations, budget, {}).verdict != Verdict::kPass)
    return std::nullopt;
  return counts;
}

}  // namespace seedbed::detail
