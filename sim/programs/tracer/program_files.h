// The files of the host that a program's options name.
#pragma once

#include <filesystem>
#include <string>

#include "sim/programs/tracer/environment.h"
#include "sim/programs/tracer/machine/host_paths.h"
#include "sim/programs/tracer/machine/machine.h"
#include "sim/programs/tracer/running_program.h"

namespace seedbed::tracer {

/// Keeps the inherited search paths visible, and the files that the options name. A folder that
/// they name, such as /data/db, is meant to be the node's own even if the host has one too.
inline void share_files(Machine& machine, const ProgramOptions& options) {
  const auto share_file = [&](const std::string& path) {
    if (std::error_code none; std::filesystem::is_regular_file(path, none)) machine.share(path);
  };
  for (const std::string& word : options.command) share_file(word);
  for (const std::string& variable : options.environment) {
    share_file(variable.substr(variable.find('=') + 1));
  }
  for (const std::string& variable : environment()) {
    for (std::size_t from = variable.find('='); from != variable.npos;) {
      const std::size_t end = variable.find(':', ++from);
      machine.share(variable.substr(from, end - from));
      from = end;
    }
  }
}

}  // namespace seedbed::tracer
