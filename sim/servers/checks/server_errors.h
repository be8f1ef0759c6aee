// Finds the errors that no fault explains. A driver must tolerate errors, because it cannot know
// whether a fault is to blame.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/run/run.h"

namespace seedbed::detail {

/// Returns the first unexplained error of each service, route and status. Causes precede their
/// effects, because they are ordered by the time of the response.
std::vector<Violation> unexplained_errors(const Run& run);

/// Returns "" if some response was examined that no fault would have excused.
std::string_view why_no_error_could_show(const Run& run);

/// Returns an item of `with.expected_errors` that could match no error, or "".
std::string malformed_expectation(const Scenario& scenario);

}  // namespace seedbed::detail
