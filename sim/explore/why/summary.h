// What can be said about a failure beyond its events: the cause, where it is known, what keeps
// repeating in a liveness failure, and the state that the violation is about.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/explore/why/story.h"

namespace seedbed {

/// Returns sentences about the offending operations, and about the faults that the failure needs.
std::vector<std::string> causes_of(const Record& record, const Focus& focus,
                                   const Mattered& mattered);

/// Whether the violation says that something did not happen in time.
bool is_liveness(const Scenario& scenario, const Violation& violation);
/// Returns sentences about the last progress, the fault after it, and a backlog that remains.
/// `operations` is the whole history.
std::vector<std::string> stall_of(const Record& record, const Focus& focus,
                                  const std::vector<Operation>& operations);
/// Returns the last occurrence of the steps that servers repeat most often after the last fault.
std::vector<StoryLine> repeats_of(const Record& record, const Focus& focus);

using States = std::vector<std::pair<NodeId, Fields>>;
/// Returns the fields that the violation is about, for the servers that it concerns.
States states_of(const Record& record, const Focus& focus);

}  // namespace seedbed
