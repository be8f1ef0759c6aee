// Locates the scenarios installed with the program, so that they can be run from any folder.
#pragma once

#include <filesystem>
#include <string>

namespace seedbed::host {

/// Returns the parent of `scenarios`: the current folder, or else the installed data folder.
std::filesystem::path folder_of_scenarios();
/// Returns `name` if it exists locally, or else the installed copy of "scenarios/...".
std::string installed_or_here(const std::string& name);
/// Returns the path of an installed page of the manual, or else its path in the sources.
std::string manual_page(const std::string& name);

}  // namespace seedbed::host
