// An undecided check in the form of a violation, so that `why` and `shrink` can work on it.
#pragma once

#include <optional>
#include <string_view>

#include "sim/run/result.h"

namespace seedbed::detail {

/// Returns the first violation of `check`, or of any check if it is empty. Without one, it returns
/// the first such check that is undecided, as a violation at the end of the run with `is_doubt`
/// set.
std::optional<Violation> violation_or_doubt(const Result& result, std::string_view check = "");

}  // namespace seedbed::detail
