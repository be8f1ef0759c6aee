// Runs a swarm's pilot in a child process, within the limits of an ordinary run.
//
// Each pilot is stored in the user's cache under its hash, and is used again only if a command
// names that hash. The cache therefore saves time, but never changes what a command means.
#pragma once

#include "sim/host/scenario_source.h"

namespace seedbed::host {

PilotOutcome pilot_of(const Scenario& scenario, const ScenarioOptions& options, Listener& listener);
/// Puts a recording into the cache. A cache that cannot be written is no error.
void store_pilot(const std::string& bytes);

}  // namespace seedbed::host
