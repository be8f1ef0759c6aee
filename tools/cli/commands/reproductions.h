// A failing run as a scenario that stands alone, for the commands that write one.
#pragma once

#include <filesystem>
#include <string>

#include "sim/explore/shrinking/reproduction.h"
#include "sim/host/scenario_source.h"

namespace seedbed::cli {

/// The scenario with its seed, the options, and what a swarm has chosen.
Reproduction reproduction_of(const host::ScenarioOptions& options);
/// Puts what --experiment demands of a run into its scenario, so that its variations demand it too.
host::ScenarioOptions requiring_strikes(host::ScenarioOptions options);

/// Rewrites the paths in `r` for a document that is written to `out`. If that is empty, they become
/// absolute. `origin` is the scenario as it was read.
void move_to(const std::string& out, const Scenario& origin, Reproduction& r);

/// Calls `move_to`, and returns the text of the file. It names the plugin, if there is one.
std::string document_for(const std::string& out, const Scenario& origin, Reproduction r);

std::filesystem::path folder_of(const std::string& file);
/// Returns `with.project`, or the folder of the scenario if its protocol has no such parameter.
std::filesystem::path project_folder(const Scenario& scenario);

}  // namespace seedbed::cli
