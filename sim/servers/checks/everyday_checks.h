// The checks of an application that need no test code. A scenario that does not ask for one has
// promised nothing of the kind, so it gets its findings as warnings.
#pragma once

#include <vector>

#include "sim/run/result.h"

namespace seedbed::detail {

void add_everyday_outcomes(const Run& run, std::vector<CheckOutcome>& outcomes);
void add_everyday_warnings(const Run& run, Result& result);

}  // namespace seedbed::detail
