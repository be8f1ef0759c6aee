// Counts acknowledged writes one by one, for protocols that implement `Protocol::count_writes`.
#pragma once

#include <cstdint>
#include <map>

#include "sim/workload/metrics/write_counts.h"
#include "sim/world/history.h"

namespace seedbed::metrics {

enum class WriteFate : std::uint8_t { kPresent, kDuplicated, kLost, kUnverified };

/// Calls `fate_of(operation, request_id)` for each acknowledged operation that is not a read. The
/// ids assume that each client numbers its operations consecutively from 0.
WriteCounts count_fates(const History& history, const auto& fate_of) {
  WriteCounts counts;
  std::map<NodeId, std::uint64_t> next_sequence;
  for (const Operation& op : history.operations()) {
    const kv::RequestId id{op.client, next_sequence[op.client]++};
    const bool is_read = op.function == "read" || op.function == "drain";
    if (op.completion != Completion::kOk || is_read) continue;
    const WriteFate fate = fate_of(op, id);
    ++counts.acknowledged;
    if (fate == WriteFate::kDuplicated) ++counts.duplicated;
    if (fate == WriteFate::kLost) ++counts.lost;
    if (fate == WriteFate::kUnverified) ++counts.unverified;
  }
  return counts;
}

}  // namespace seedbed::metrics
