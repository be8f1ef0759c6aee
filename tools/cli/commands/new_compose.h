// `seedbed new app FILE`: the scenario and the starter test for a Compose file or a Procfile.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "tools/cli/commands/new_jobs.h"

namespace seedbed::cli {

/// Returns the file that `argument` names, or without an argument the one that Compose would use in
/// the current folder.
std::optional<std::filesystem::path> find_compose_file(const std::string& argument);

/// Fills the templates in for the file's services, and returns the notes of the translation. Their
/// paths are relative to `folder`. Throws BadInput with the file's errors.
std::string fill_in_services(const std::filesystem::path& file, const std::filesystem::path& folder,
                             std::vector<NewFile>& templates, JobNeeds& needs);

}  // namespace seedbed::cli
