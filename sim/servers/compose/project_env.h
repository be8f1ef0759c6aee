// The env files in a project's folder. Its programs may read them by themselves, so all of their
// values are secrets (outside_values.h).
#pragma once

#include <filesystem>

#include "sim/servers/compose/variables.h"

namespace seedbed::compose {

/// Notes the values of each env file in and below the folder, and returns those of its own `.env`.
Variables read_project_env(const std::filesystem::path& folder);

}  // namespace seedbed::compose
