// Groups failing crash states, and reduces one of each group to the loss that matters.
#pragma once

#include <functional>
#include <vector>

#include "sim/programs/crashes/controls.h"

namespace seedbed::crashes {

/// The states that are left when `should_stop` holds are not reduced any more.
std::vector<CrashFailure> diagnose(const std::vector<CrashCase>& failing,
                                   const CrashControls& controls, CrashChecker& checker,
                                   const std::function<bool()>& should_stop);

}  // namespace seedbed::crashes
