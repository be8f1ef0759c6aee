// Runs a swarm's pilot in a child process, within the limits of an ordinary run.
#pragma once

#include "sim/host/scenario_source.h"

namespace seedbed::host {

/// No real program may be running in this process.
PilotOutcome pilot_of(const Scenario& scenario, const ScenarioOptions& options);

}  // namespace seedbed::host
