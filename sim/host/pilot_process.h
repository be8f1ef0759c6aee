// Runs a swarm's pilot in a child process, within the limits of an ordinary run.
#pragma once

#include <memory>

#include "sim/host/scenario_source.h"

namespace seedbed::host {

/// Returns null if the scenario needs no pilot, or if its servers do not start. The runs of the
/// swarm then report that. No real program may be running in this process.
std::shared_ptr<const detail::Pilot> pilot_of(const Scenario& scenario,
                                              const ScenarioOptions& options);

}  // namespace seedbed::host
