// Edits a causal trace for its reader: it marks the suspect, and leaves out what says nothing.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explore/why/suspect.h"

namespace seedbed::detail {

/// Adds and marks the suspect's line, removes routine timers, and gives each long message an
/// excerpt. The story stays in time order, with at most `most` lines. It `is_stuck` if the summary
/// names fields that no longer change.
void edit_story(const Record& record, const Focus& focus, const std::optional<Suspect>& suspect,
                bool is_stuck, std::size_t most, std::vector<StoryLine>& story);

}  // namespace seedbed::detail
