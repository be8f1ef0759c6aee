// The check that real programs keep their state where faults can reach it.
#pragma once

#include <optional>

#include "sim/run/result.h"
#include "sim/run/run.h"

namespace seedbed {

/// Returns nothing unless some real program has changed a file outside its node.
std::optional<CheckResult> check_containment(const Run& run);

}  // namespace seedbed
