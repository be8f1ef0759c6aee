// `seedbed new app --from FILE`: replaces the starter test with drafted requests.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "tools/cli/commands/new_files.h"

namespace seedbed::cli {

struct RequestOptions {
  std::string from, url, command;
};

/// Returns the notes. `folder` is relative to the project, and `ports` has those of its services.
std::string fill_in_requests(const RequestOptions& options, const std::filesystem::path& folder,
                             const std::set<std::pair<std::string, int>>& ports,
                             std::vector<NewFile>& files);

}  // namespace seedbed::cli
