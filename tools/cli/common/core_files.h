// The core files of real programs.
#pragma once

#include <string>
#include <vector>

#include "sim/programs/tracer/core_file.h"
#include "tools/cli/common/outputs.h"

namespace seedbed::cli {

/// Returns the line of a shell that opens the file.
std::string gdb_command(const tracer::CoreFile& core);

/// While it exists, the first process that crashes on each node leaves FOLDER/NODE.core.
class CrashCores {
 public:
  explicit CrashCores(std::string folder);

  /// A line for each node with a crash, which has the command for gdb or says why there is none.
  const std::string& lines() const { return lines_; }

 private:
  void write(const tracer::CrashWatch::Crash& crash);

  std::string folder_, lines_;
  std::vector<std::string> nodes_;
  tracer::CrashWatch watch_;
};

}  // namespace seedbed::cli
