// The options of a generated CI job, and where it obtains Seedbed.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/cli/commands/new_files.h"

namespace CLI {
class App;
}

namespace seedbed::cli {

inline constexpr const char* kArchiveScript = "get-seedbed.sh";

struct ArchiveOptions {
  std::string location;  // A URL, a file, or "".
  std::string sha256;
  unsigned shards = 1;  // The number of jobs that share a search.
};

void add_archive_options(CLI::App& command, ArchiveOptions& options);

/// Adds the script that unpacks the archive to the files of `folder`, and a copy of an archive that
/// lies outside the repository `root`. Both paths are canonical. Returns what the user must still
/// do. Throws BadInput if no job could use the options.
std::string add_archive_files(const ArchiveOptions& options, const std::filesystem::path& root,
                              const std::filesystem::path& folder, std::vector<NewFile>& files);

}  // namespace seedbed::cli
