// The causal trace of a failure in a design. A call and its effect are one step, whichever form the
// service has, and the messages that replicate a service are left out.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/explore/why/story.h"

namespace seedbed::detail {

/// Whether the record has calls, and the failure is not that of an ordinary process's invariant.
bool is_about_calls(const Record& record, const Focus& focus);
/// Returns at most `most` lines in time order.
std::vector<StoryLine> tell_calls(const Record& record, const Focus& focus,
                                  const Mattered& mattered, std::size_t most);

}  // namespace seedbed::detail
