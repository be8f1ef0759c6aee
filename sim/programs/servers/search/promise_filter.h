// Decides from the steps of an experiment whether the system promises to survive them.
#pragma once

#include "sim/programs/servers/search/steps.h"
#include "sim/run/scenario.h"

namespace seedbed::servers {

/// Returns "", or else names such experiments together with the key that excludes them.
std::string_view why_beyond_promise(const Scenario& scenario,
                                    std::span<const ExperimentStep> steps);
/// Aims the steps that could strike any server at this one.
void confine_to(NodeId server, const Scenario& scenario, std::span<ExperimentStep> steps);

}  // namespace seedbed::servers
