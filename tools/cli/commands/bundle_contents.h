// Finds the host's files that a run of real programs uses, for `seedbed bundle`.
#pragma once

#include <filesystem>
#include <set>
#include <string>

#include "sim/protocol/server_status.h"
#include "sim/run/run.h"

namespace seedbed::cli {

struct UsedFiles {
  /// Those of the project and the scripts' folders. A project may hold secrets that no run reads.
  std::set<std::filesystem::path> scripts;
  std::set<std::filesystem::path> folders;   // Those that are mounted.
  std::set<std::filesystem::path> programs;  // The binaries that were executed.
  std::set<std::string> libraries;           // Python's distributions, such as "kazoo-2.9.0".
};

/// Returns "" if the caller has none.
std::string home_folder();

/// Runs `run`, which is new, to its end.
UsedFiles files_used_by(Run& run);

/// Returns a Markdown table with the id of each image, or "" if there is none.
std::string table_of_images(const std::vector<ServerStatus>& servers);
/// Returns a Markdown table with the package and the SHA-256 hash of each program.
std::string table_of_programs(const std::set<std::filesystem::path>& programs);
/// Returns a paragraph that names these, or "" if there are none.
std::string list_of_libraries(const std::set<std::string>& libraries);

}  // namespace seedbed::cli
