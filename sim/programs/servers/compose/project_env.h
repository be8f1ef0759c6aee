// The env files in a project's folder. Its programs may read them by themselves, so all of their
// values are secrets (outside_values.h).
#pragma once

#include <filesystem>
#include <string>

#include "sim/programs/servers/compose/variables.h"

namespace seedbed::compose {

struct EnvFile {
  Variables variables;
  std::string
      error;  // Why it could not be decoded. An encrypted file matters only if it is needed.
};

/// Notes the values of each env file in and below the folder, and returns its own `.env`.
EnvFile read_project_env(const std::filesystem::path& folder);

}  // namespace seedbed::compose
