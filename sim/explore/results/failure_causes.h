// Tells apart the failures that have one fingerprint, by the lines that no passing run has printed.
// This needs no parser for any test framework. Joins those that differ only in needless faults.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/results/sweep_summary.h"

namespace seedbed {

/// Returns the entries of FailureGroup::experiments for one run.
std::map<std::string, RunRow> failed_experiments(const RunRow& row);

/// Adds the runs of `other`.
void absorb(FailureGroup& group, FailureGroup other);

/// Returns the first lines that set the group apart, in parentheses after a blank, or "".
std::string lines_remark(const FailureGroup& group);

/// The runs of each variant have printed the same lines.
///
/// A line is telling unless it is `usual`, or all variants have it. The variant with the fewest of
/// those begins a group, which every other one joins that has at least half of them, and the first
/// one that speaks of a failure. Different tests often share most lines of their logs.
std::vector<FailureGroup> groups_by_cause(const std::map<std::uint64_t, FailureGroup>& variants,
                                          const std::set<std::string>& usual);

/// Adds each group to one that explains it, in the sense of failure_identity.h.
void fold_explained_groups(std::vector<FailureGroup>& groups);

}  // namespace seedbed
