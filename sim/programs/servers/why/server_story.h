// Explains a failure of real servers, whose state is opaque, by what can be seen of them: the
// offending operations, the faults and what these took from the disks, and the logs around them.
#pragma once

#include <optional>
#include <vector>

#include "sim/explore/why/why.h"

namespace seedbed::servers {

/// Runs the scenario once more. `needed` are indexes of its fault records. Without them, the story
/// has the last faults before the violation, and marks none.
Why story_of_servers(const std::shared_ptr<const Scenario>& scenario, const Violation& violation,
                     const std::optional<std::vector<std::size_t>>& needed);

}  // namespace seedbed::servers
