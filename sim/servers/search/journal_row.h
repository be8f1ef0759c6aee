// A row of the journal, and the prices that decide when it is dealt.
#pragma once

#include <algorithm>
#include <optional>

#include "sim/explore/experiment_record.h"
#include "sim/servers/search/experiments.h"

namespace seedbed::detail::journal {

using Family = Experiment::Family;
using Outcome = ExperimentRecord::Outcome;

struct Tries {
  std::int64_t pending = 0, strikes = 0, misses = 0;
  std::int64_t hits() const { return pending + strikes; }
};
/// A discovery that has led to rows.
struct Origin {
  std::string point;
  bool is_recovering = false;
  std::optional<std::uint64_t> like;      // As in Discovery.
  std::uint64_t context = 0;              // The key of the row that has led to it.
  bool needs_settings = false;            // Its rows have missed it with those of other seeds.
  std::uint64_t strikes = 0, misses = 0;  // Those of its rows.
};
struct Row {
  Experiment experiment;
  ExperimentRecord record;
  std::uint64_t key = 0;
  std::int64_t cost = 0;
  Tries own, *of_trigger, *of_subject;  // The latter two are sums over several rows.
  bool is_ours = true, is_new = false, is_overdue = false, failed_earlier = false;
  Origin* origin = nullptr;
  std::uint32_t deals = 0;  // In this sweep.

  /// Whether it has struck or is about to, or has missed twice.
  bool is_tried() const { return own.hits() > 0 || own.misses > 1; }
  /// The seed whose settings it needs.
  std::optional<std::uint64_t> like() const {
    return origin != nullptr && origin->needs_settings ? origin->like : std::nullopt;
  }
  void count(const Tries& more) {
    for (Tries* tries : {&own, of_trigger, of_subject}) {
      tries->pending += more.pending;
      tries->strikes += more.strikes;
      tries->misses += more.misses;
    }
  }
};

/// The product of two such numbers cannot overflow, whatever counts a stored journal has.
inline std::int64_t bounded(std::int64_t n) { return std::min<std::int64_t>(n, 1 << 30); }

/// What the row's family pays for it. One miss is free, so that the row is soon dealt again.
inline std::int64_t charge_for(const Row& row) {
  constexpr std::int64_t kRepeat = 5, kMostDoublings = 16;
  const std::int64_t futile = row.of_trigger->misses - row.of_trigger->strikes - 1;
  std::int64_t doublings = std::clamp<std::int64_t>(futile * 2, 0, kMostDoublings);
  if (row.experiment.rank == Experiment::Rank::kOther) doublings += 1;
  if (row.experiment.rank == Experiment::Rank::kLeast) doublings += 3;
  // The search goes on elsewhere, because a failure also costs the rest of its boot.
  if (row.record.outcome >= Outcome::kUndecided && !row.failed_earlier) doublings += 3;
  // Each try at a point of the load meets another occurrence, so even a long row deserves many.
  const Family family = row.experiment.family;
  const bool varies = family == Family::kLoad || family == Family::kThreads;
  const std::int64_t repeat = kRepeat * (varies ? 2 : row.cost);
  return bounded(bounded(row.cost + repeat * bounded(row.own.hits())) << doublings);
}

/// Orders the rows of one family.
inline std::int64_t price_of(const Row& row) {
  const Tries& subject = *row.of_subject;
  return charge_for(row) *
         bounded(4 + 2 * row.of_trigger->hits() + subject.hits() + 4 * subject.misses);
}

/// It is 0 for most rows.
inline int urgency_of(const Row& row) {
  if (row.failed_earlier && row.own.pending == 0 && row.own.misses <= row.own.strikes + 2) return 3;
  // An earlier sweep has tested no promise for this one.
  if (row.experiment.rank == Experiment::Rank::kSuspect && row.deals == 0) return 2;
  if (row.is_tried()) return 0;
  if (row.is_new || row.experiment.rank == Experiment::Rank::kSuspect) return 2;
  return row.experiment.rank == Experiment::Rank::kBasic || row.is_overdue ? 1 : 0;
}

}  // namespace seedbed::detail::journal
