// Two bugs can have one symptom, such as a lost write. If a failure shows no cause of its own, the
// kinds of faults that have led to it take that place in its fingerprint.
//
// A run may have had faults that its failure does not need. So a failure *explains* each other one
// with the same symptom whose run had at least the same faults:
//
//   {crash}  explains  {crash, action snapshot},  but not  {sigkill, action snapshot}
#pragma once

#include <cstdint>
#include <set>

#include "sim/explore/run_row.h"

namespace seedbed {

/// Call it once, after RunDetails::faults has been set.
void add_faults_to_fingerprints(RunRow& row);

/// Returns the fingerprint without its cause.
std::uint64_t symptom_of(const RunDetails& details, std::uint64_t fingerprint);

/// Whether the fingerprint has a cause other than the run's faults, such as a line of a log.
bool has_own_cause(const RunDetails& details, std::uint64_t fingerprint);

/// Whether the second run has failed the same check first, and has each failure with such a cause.
bool repeats_failures(const RunRow& row, const RunRow& second);

/// Whether one of these fingerprints is that of this failure of the run, explains it, or is that of
/// its symptom alone.
bool is_explained_by(const std::set<std::uint64_t>& fingerprints, const RunDetails& details,
                     std::uint64_t fingerprint);

}  // namespace seedbed
