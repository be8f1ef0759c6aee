// Compares the faults that a run was to inject with those that struck.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed::detail {

/// Whether this entry of `chaos` has taken effect. A fault on a request must have met one.
bool has_struck(const Run& run, std::size_t entry);
bool has_any_fault_struck(const Run& run);
/// Returns why this entry of an episode has not struck or has had no effect, or "".
std::string why_entry_missed(const Run& run, std::size_t entry);
/// Makes `progress` unknown if the run would pass, but `with.requires_strikes` is not met.
void enforce_strikes(const Run& run, std::vector<CheckOutcome>& outcomes);
/// Names the episodes and faults that never struck, unless a check does so.
std::vector<std::string> notes_on_unstruck(const Run& run);

}  // namespace seedbed::detail
