// The metrics of parts of a workload. All parts share the measured window of the whole.
#pragma once

#include <map>
#include <string>

#include "sim/run/run.h"
#include "sim/workload/metrics/measurement.h"

namespace seedbed::detail {

using Splits = std::map<std::string, metrics::Measurement, std::less<>>;

/// An operation belongs to the group of its client, or else to that of its first server.
Splits splits_of(const Run& run, ComparisonPlan::Split by);

}  // namespace seedbed::detail
