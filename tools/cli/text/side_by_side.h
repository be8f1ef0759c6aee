// Prints two interleaved requests in two columns.
#pragma once

#include <string>

#include "sim/explore/why/why.h"

namespace seedbed::cli {

std::string side_by_side_text(const SideBySide& table, std::size_t width);

}  // namespace seedbed::cli
