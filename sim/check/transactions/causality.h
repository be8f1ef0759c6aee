// Finds the writes that causally precede each read, for operations and for transactions.
//
// Vector clocks would need nodes times lanes entries, and each timeout adds a lane. Instead, the
// nodes are put in a topological order close to real time. A write can contradict a read only if it
// lies between the read and the write that was read, so each lane is traced through that window
// alone. The time is the sum of the windows, and never more than that of vector clocks.
//
//   const auto conflicts = write_conflicts(causality, {}, first_slack(causality), limits);
//   for (const Visible& v : conflicts.value()) add_edge(v.writer, causality.reads[v.read].from);
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "sim/check/transactions/history.h"
#include "sim/check/transactions/topological.h"

namespace seedbed::txn {

struct Causality {
  struct Read {
    Id node = 0;
    Id key = 0;
    Id from = kNone;  // The writer, or kNone for the initial value.
  };
  struct Write {
    Id node = 0;
    Id key = 0;
  };

  std::vector<Arc> arcs;             // Generate the causal order. They have no cycle.
  std::vector<std::uint64_t> ranks;  // By node: a likely order. It affects no verdict.
  std::vector<Id> lanes;             // By node. Arcs order the readers and writers of each lane.
  Id lane_count = 0;
  Id keys = 0;
  std::vector<Read> reads;
  std::vector<Write> writes;  // At most one for each node and key.
};

/// The last write of a lane that causally precedes a read of its key, but was not read by it.
struct Visible {
  Id read = 0;  // An index into Causality::reads.
  Id writer = 0;
};

struct CausalLimits {
  std::size_t bytes = ~std::size_t{0};
  /// Called for each window, with its number of nodes. Returning false ends the work.
  std::function<bool(std::size_t)> spend = [](std::size_t) { return true; };
};

/// Sorted by read, then by lane. Has no value if a limit was reached.
using Visibles = std::optional<std::vector<Visible>>;

/// Returns the visible writes that causally follow the write that was read, or the initial value.
Visibles overwritten_reads(const Causality& causality, const CausalLimits& limits);

/// Each visible write must precede the write that was read. Returns enough of these conflicts to
/// form a cycle with the causal order and the arcs in `known`, if all of them would. A conflict
/// with the initial value counts as a cycle. The windows are first extended by `slack` nodes.
Visibles write_conflicts(const Causality& causality, std::span<const Arc> known, std::size_t slack,
                         const CausalLimits& limits);

/// Covers the whole history where that is cheap, because all conflicts give the shortest cycles.
std::size_t first_slack(const Causality& causality);

}  // namespace seedbed::txn
