// The paths of a graph, as a band of a bit matrix: each node has a bit for the nodes that closely
// follow it in a topological order.
//
//   Reachability r;
//   if (!r.close(arcs, ranks, distance)) ...  // There is a cycle.
//   if (r.leads(a, b)) ...                    // By one edge or more.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sim/check/transactions/topological.h"

namespace seedbed::txn {

class Reachability {
 public:
  /// Finds the paths that span up to about `distance` nodes of topological_order(). Returns false
  /// if there is a cycle of any length.
  bool close(std::span<const Arc> arcs, std::span<const std::uint64_t> ranks, std::size_t distance);
  /// False also if the nodes are too far apart.
  bool leads(std::uint32_t a, std::uint32_t b) const {
    const std::size_t from = place_[a], to = place_[b], word = to / 64 - from / 64;
    return from < to && word < words_ && (bits_[from * words_ + word] >> (to % 64) & 1U) != 0;
  }
  /// Words looked at so far.
  std::uint64_t work() const { return work_; }

 private:
  std::vector<std::uint32_t> place_;  // in a topological order
  std::vector<std::uint64_t> bits_;   // A row for each place, beginning at its own word.
  std::size_t words_ = 0;
  std::uint64_t work_ = 0;
};

}  // namespace seedbed::txn
