// Copies the data folders of a run's real programs, for `run --data`.
#pragma once

#include <string>

#include "sim/run/run.h"

namespace seedbed::cli {

struct DataOptions {
  std::string directory;  // "" for no copies.
  std::string at;         // A time, or "" for the end of the run.
};

class DataFolders {
 public:
  /// Throws BadInput, before the run begins, if the copies could not be made.
  DataFolders(const DataOptions& options, const Run& run);

  /// The copies are to be made after the events up to this time.
  Time due() const { return due_; }
  /// Writes each server's folder, as its programs would see it now, to DIRECTORY/n1 and so on.
  void copy() const;

 private:
  std::string directory_;
  const Run& run_;
  Time due_;
};

}  // namespace seedbed::cli
