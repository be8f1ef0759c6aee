// Finds what a complete search has not shown. A system that does nothing violates no safety
// property, so a pass also requires that each part of the scenario does something in some schedule.
#pragma once

#include <string>
#include <vector>

#include "sim/explore/exhaust/successors.h"

namespace seedbed::exhaustive {

/// Returns one clause for each gap, such as "no write succeeds in any schedule". `activity` is that
/// of the complete search, in which one server may have stood for a group of `interchangeable`
/// ones.
std::vector<std::string> gaps_of(Model& model, const Activity& activity,
                                 const std::vector<std::vector<NodeId>>& interchangeable);

}  // namespace seedbed::exhaustive
