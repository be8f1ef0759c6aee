// Copies a system of scenarios/servers for `new server --like`.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tools/cli/commands/new_files.h"

namespace seedbed::cli {

inline constexpr std::string_view kSafeScenario = "scenario.yaml";
inline constexpr std::string_view kUnsafeScenario = "unsafe.yaml";

/// Returns the scripts and scenarios of `system`, in any letter case, for a system called `name`.
/// Throws BadInput with the choices if there is no such system.
std::vector<NewFile> files_like(const std::string& system, const std::string& name);

}  // namespace seedbed::cli
