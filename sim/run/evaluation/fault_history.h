// Collects what sim/verdict/exemptions.h compares: a protocol's tolerance, and a run's faults.
#pragma once

#include <optional>

#include "sim/run/run.h"
#include "sim/verdict/exemptions.h"

namespace seedbed::detail {

/// Returns nothing for a protocol that declares none.
std::optional<faults::Tolerance> tolerance_of(const Run& run);
verdict::FaultHistory fault_history(const Run& run, const faults::Tolerance& tolerance);

}  // namespace seedbed::detail
