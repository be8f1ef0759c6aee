// Further runs that tell whether a failure is the application's fault. Each costs a boot, so most
// are made only after a failure. Their results depend only on the scenario and its seed.
#pragma once

#include <optional>
#include <string>

#include "sim/run/run.h"

namespace seedbed::servers {

/// Whether the boot succeeds with one of a few fixed seeds.
bool starts_with_other_seeds(const Scenario& scenario);
/// Returns when a service would report `setup_complete` if the run went on without faults.
std::optional<Time> later_setup(const Run& run);
/// Whether a final command that has failed succeeds if no other one runs before it.
bool passes_on_its_own(const Run& run, const std::string& command);
/// Whether the final audit would pass if no episode followed the current one.
bool passes_without_later_episodes(const Run& run);
/// Makes the run's changes of the members without any fault, up to the first one of this kind, and
/// returns how long that one takes.
std::optional<Duration> length_without_faults(const Run& run, bool adds);

/// Continues a run without faults until it has carried out the change, and returns how long that
/// took, or nothing if it has not succeeded within kLongestMeasurement.
std::optional<Duration> measure_change(Run& run, NodeId member, bool adds);
inline constexpr Duration kLongestMeasurement = 66_s;

}  // namespace seedbed::servers
