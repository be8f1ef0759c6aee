// Finds a path in the generated tree, and creates a real file for it in the machine's folder, on
// which the kernel can then execute the program's call. Only the paths that programs use get real
// files. Those may be stale, so every use of a path or a listing goes through the tree.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/programs/os/listing.h"
#include "sim/programs/tracer/kernel/task.h"
#include "sim/programs/tracer/proc/entry.h"

namespace seedbed::tracer::proc {

struct Location {
  /// The path for the kernel. For a missing entry, it is one that does not exist.
  std::string real;
  /// The entry, after a final link in the tree, and its path in the machine's folder.
  std::optional<Entry> entry = {};
  std::string place = {};
  /// If the path continues beyond a kernel's link to a folder, `real` is that folder, and this is
  /// the rest of the path.
  std::optional<std::string> beyond = {};
  /// Names the kind of file, such as /proc/PID/pagemap, if Linux may have it and the tree does not.
  std::string gap = {};
};

/// `real` is a path for which Machine::is_generated holds, and has no ".." in it.
Location locate(const Task& task, const std::string& real);
/// Writes the current contents of a file. Those who have it open keep what they have.
void generate(const Location& location);
/// Returns the current contents of the file at a real path, if it is still there.
std::optional<std::string> regenerate(const Task& task, const std::string& real);

/// Lists a folder for which Machine::is_generated holds.
os::Listing list(const Task& task, const std::string& real);

}  // namespace seedbed::tracer::proc
