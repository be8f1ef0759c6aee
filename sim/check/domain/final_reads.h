// Finds the final reads of a history, and explains why there are none.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/check/history/recorded.h"

namespace seedbed::domain {

/// Returns the position before the reads that end the history, at most one for each process. These
/// are Maelstrom's final reads, which its history.txt does not mark.
std::uint64_t before_last_reads(const history::Recorded& recorded);

/// Explains why no successful read began after `position`. If reads began there, or the last ones
/// before it did not succeed, the explanation says so. `period` is such as " after the last
/// change", or empty for the whole history. `otherwise` is returned if no read is to blame.
std::string why_unread(const history::Recorded& recorded, std::uint64_t position,
                       std::string_view period, std::string otherwise);

}  // namespace seedbed::domain
