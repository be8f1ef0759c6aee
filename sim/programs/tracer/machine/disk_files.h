// The real files of one simulated disk, which is either a machine's own or a shared volume.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/programs/tracer/machine/inode.h"
#include "sim/programs/tracer/machine/undo_log.h"

namespace seedbed::tracer {

class DiskFiles {
 public:
  virtual ~DiskFiles() = default;

  /// A real folder, and the paths of those of its entries that are on the disk.
  virtual const std::string& root() const = 0;
  virtual std::vector<std::string> tops() const = 0;
  virtual UndoLog& disk() = 0;

  virtual Inode& inode(std::uint64_t real) = 0;
  /// Gives a file the status that it had before a reboot.
  virtual void restore(std::uint64_t real, const Inode& status) = 0;

  /// Translates a real path to the one that programs use.
  virtual std::string seen(const std::string& path) const = 0;
  /// Whether a symbolic link at this real path holds the text that its program has given.
  virtual bool keeps_link_text(const std::string& real) const = 0;
  /// Returns what a symbolic link at the real path `link` must really hold to lead to `given`.
  virtual std::string link_target(const std::string& given, const std::string& link) const = 0;
};

}  // namespace seedbed::tracer
