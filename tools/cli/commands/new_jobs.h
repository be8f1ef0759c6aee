// Writes a generated test together with its CI jobs, which go to the root of its repository.
#pragma once

#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/cli/commands/new_archive.h"
#include "tools/cli/commands/new_files.h"

namespace seedbed::cli {

/// What a job needs beyond the `needs` of its scenario.
struct JobNeeds {
  bool has_images = false;
  std::optional<std::filesystem::path> compose_file_to_build = {};
  std::filesystem::path project = {};  // The folder of the Compose file, if there is one.
  std::set<std::pair<std::string, int>> ports = {};  // Those of its services.
};

/// Like `write_new`, for files among which is scenario.yaml. An existing job stays as it is.
std::string write_with_jobs(const std::filesystem::path& folder, std::vector<NewFile> files,
                            const ArchiveOptions& archive, const JobNeeds& needs = {});

/// Does the same for a CMake project with a plugin.
std::string write_plugin_with_jobs(const std::filesystem::path& folder, std::vector<NewFile> files,
                                   const ArchiveOptions& archive);

}  // namespace seedbed::cli
