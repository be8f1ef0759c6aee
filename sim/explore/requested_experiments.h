// Experiments that the user has spelled out must strike. Otherwise a replay would pass as soon as a
// file or a function has another name, although the bug is still there.
#pragma once

#include <span>

#include "sim/explore/experiment_record.h"
#include "sim/explore/run_details.h"
#include "sim/run/result.h"

namespace seedbed::detail {

/// Turns a pass into unknown unless all of them have struck.
void require_strikes(std::span<const ExperimentRecord> records, Result& result);
/// In a sweep, each of them must strike with some seed.
void require_strikes(std::span<const ExperimentRecord> records, RunDetails& details);

}  // namespace seedbed::detail
