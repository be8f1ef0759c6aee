// Collects what sim/verdict/exemptions.h compares: a protocol's tolerance, and a run's faults.
#pragma once

#include <span>

#include "sim/run/evaluation/disturbances.h"
#include "sim/run/run.h"
#include "sim/verdict/exemptions.h"

namespace seedbed::detail {

/// A protocol that declares none needs a majority, or all but f if it tolerates f Byzantine nodes.
faults::Tolerance tolerance_of(const Scenario& scenario);
faults::Tolerance tolerance_of(const Run& run);
verdict::FaultHistory fault_history(const Run& run, const verdict::Disturbances& record,
                                    const faults::Tolerance& tolerance);
/// The same as `recovery_time(run)`, for a caller that has the record.
std::optional<Duration> recovery_time_with(const Run& run, const verdict::Disturbances& record);
/// Returns why a failure of this check of liveness might be excused, with the keys that decide
/// that. It is "" if the run is exempt for certain, or not at all.
std::string possible_exemption(const Run& run, std::string_view check);
/// Whether a recovery would still be promised if these servers, which are up, were killed now.
bool must_recover_without(const Run& run, std::span<const NodeId> victims);

}  // namespace seedbed::detail
