// The writes to one file that no sync has covered yet, by page, with the bytes that they replaced.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/os/descriptor.h"
#include "sim/programs/tracer/machine/file_space.h"
#include "sim/programs/tracer/machine/held_file.h"

namespace seedbed::tracer {

/// Orders all changes to a disk. It starts at 1.
using ChangeNumber = std::uint64_t;

class FileUndo {
 public:
  /// The part of a write that has missed its place.
  struct Miss {
    std::uint64_t offset = 0;
    std::string written, old;
  };

  /// `space` must outlive this object.
  FileUndo(HeldFile file, FileSpace& space, std::uint64_t sector);

  std::uint64_t size() const { return os::size_of(*file_.reader()); }
  bool has_link() const { return file_.has_link(); }
  /// Whether the file may have unsynced changes. If not, this object can be dropped.
  bool is_needed() const;

  void before_write(ChangeNumber number, os::Extent bytes);
  void before_map();
  bool is_mapped() const { return image_.has_value(); }
  /// Call `find_stores` for the bytes that the next two remove, with an earlier number.
  void before_resize(ChangeNumber number, std::uint64_t size);
  /// Really replaces these bytes with a hole.
  void punch(ChangeNumber number, os::Extent bytes);
  /// Really extends the file, if it is shorter.
  void extend(std::uint64_t size);
  /// Logs the stores into a shared mapping that have changed these bytes since the last call.
  void find_stores(ChangeNumber number, os::Extent bytes);
  /// Whether `find_stores` has found any since the last call of this function.
  bool take_new_stores() { return std::exchange(has_new_stores_, false); }

  /// The next three apply to the changes up to `last` in the pages of `bytes`.
  std::uint64_t dirty_bytes(ChangeNumber last, os::Extent bytes) const;
  Miss take_back(ChangeNumber last, os::Extent bytes, std::uint64_t bits);
  void mark_clean(ChangeNumber last, os::Extent bytes);
  /// Fits the file's blocks to the contents that a power failure has left.
  void settle_space();

 private:
  struct Change {
    ChangeNumber number = 0;
    os::Extent bytes;  // Within the page.
    std::string old;   // Without trailing zeros.
  };
  using Page = std::vector<Change>;
  using Image = std::map<std::uint64_t, std::string>;  // By offset, without trailing zeros.

  /// Returns the pages of `bytes` that hold anything but zeros.
  Image read_pages(os::Extent bytes) const;
  void log_cut(ChangeNumber number, os::Extent cut);

  HeldFile file_;
  FileSpace& space_;
  std::uint64_t sector_, page_;          // In bytes. A page consists of whole sectors.
  std::map<std::uint64_t, Page> dirty_;  // By offset.
  ChangeNumber cut_ = 0;                 // The last truncation or hole that is not synced, or 0.
  std::optional<Image> image_;  // What a mapped file held when its changes were last logged.
  bool has_new_stores_ = false;
};

}  // namespace seedbed::tracer
