// Finds a kind of operation that never succeeded in a run in which other kinds did: a store that
// rejects every compare-and-set still answers reads, and its history is linearizable.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/run/run.h"
#include "sim/world/history.h"

namespace seedbed {

struct FailingKind {
  std::string_view function;
  std::uint64_t attempts = 0;
  /// Whether too many attempts failed for outages or contention to explain.
  bool is_broken = false;
};

/// A broken kind if there is one, or else any kind without a success. Functions that the
/// protocol declares unsupported are ignored.
std::optional<FailingKind> kind_without_success(const Run& run,
                                                const std::vector<Operation>& operations);

/// Returns a kind of request that got malformed responses and never succeeded, or "".
std::string_view kind_only_malformed(const History& history,
                                     const std::vector<Operation>& operations);

}  // namespace seedbed
