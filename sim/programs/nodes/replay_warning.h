// Says why a run of real programs may not replay exactly.
#pragma once

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <string>

#include "sim/protocol/observations.h"

namespace seedbed::nodes {

/// Its shape among the warnings of a result.
inline constexpr const char* kReplayWarning = "replay";

/// The shape of the failure of a program that exceeds a limit. Its moment may depend on the host.
inline constexpr const char* kExceedsLimit = "program: does not come to rest";

/// Returns "" if the tracer has seen no reason.
inline std::string replay_warning(const Observations& seen) {
  if (seen.nondeterminism.empty()) return "";
  return fmt::format("replay may differ: a program {}; use `run --verify` to check",
                     fmt::join(seen.nondeterminism, "; "));
}

}  // namespace seedbed::nodes
