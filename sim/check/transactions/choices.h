// Selects the pairs of writes whose order a search has to find.
//
// All pairs of a key are quadratic in number, but writes that are far apart in time rarely change
// places. A search can therefore be limited to near pairs. It proves a pass if it keeps the other
// pairs in their likely order, and a failure if it ignores them.
//
//   for (std::size_t reach = first_reach(history, d);; reach *= 4) {
//     const auto choices = choices_of(history, facts, d, times, reach, bytes);
//   }
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "sim/check/transactions/dependencies.h"

namespace seedbed::txn {

/// Two writes of a key, as positions in Facts::installs.
struct Choice {
  Id a = 0, b = 0;
};

struct Choices {
  std::vector<Choice> open;
  /// Putting `a` before `b` in each of these orders all pairs that are not open.
  std::vector<Choice> assumed;
};

/// Estimates when each node of `facts` took effect. The estimate affects no verdict.
std::vector<std::uint64_t> likely_times(const History& history, const Facts& facts);

/// Covers all pairs if they are few, or if the history has no timestamps.
std::size_t first_reach(const History& history, const Dependencies& d);

/// Opens the pairs that overlap in time or are at most `reach` writes apart. Returns nothing if a
/// search would need more than `bytes`.
std::optional<Choices> choices_of(const History& history, const Facts& facts, const Dependencies& d,
                                  std::span<const std::uint64_t> times, std::size_t reach,
                                  std::size_t bytes);

}  // namespace seedbed::txn
