// Keeps the real files of a disk equal to a DiskState, and changes only what differs.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/programs/tracer/crash_states/disk_state.h"
#include "sim/programs/tracer/machine/disk_files.h"

namespace seedbed::tracer::crash {

/// Invariant: each file of `disk` that has a name really exists, with these contents.
struct Mirror {
  explicit Mirror(DiskFiles& files);

  /// Reads a real file, without the entries of a folder. It gets no name.
  FileId add(DiskFiles& files, const std::string& real);
  /// Also restores the status of each file. No program may be running.
  void update(DiskFiles& files, const DiskState& wanted);

  DiskState disk;
  std::vector<std::uint64_t> inodes;  // The real number of each file.
  std::vector<DiskName> names;        // As of the last update.
};

/// A path in /proc stands for the file of a descriptor. The result is zero if there is none.
struct stat status_of_real(const std::string& real);

}  // namespace seedbed::tracer::crash
