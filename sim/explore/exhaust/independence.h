// Tests the assumption on which the search rests: a copy of a run continues as the run itself
// would, and leaves that run as it was.
#pragma once

#include <memory>

#include "sim/run/scenario.h"

namespace seedbed::exhaustive {

/// Copies runs of the scenario along random schedules. Throws CannotRun if a copy fails the test.
void require_independent_copies(const std::shared_ptr<const Scenario>& scenario);

}  // namespace seedbed::exhaustive
