// The changes to one file that are not durable. The disk stores them in two independent ways:
//
//   - Each page has a list of the bytes that were overwritten. A torn crash keeps a prefix of that
//     list for each sector.
//   - The file has a list of resizes: growths, truncations and punched holes. They are journaled,
//     so a crash keeps a prefix of this list, and each happens entirely or not at all.
//
// A resize that cuts bytes overrules the lists of their pages. If it is kept, nothing older
// returns there; if it is lost, so is everything that was written there afterwards.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/os/descriptor.h"
#include "sim/tracer/machine/file_space.h"
#include "sim/tracer/machine/held_file.h"

namespace seedbed::external {

/// Orders all changes to a disk. It starts at 1.
using ChangeNumber = std::uint64_t;

class FileUndo {
 public:
  /// `space` must outlive this object. `first` tells the file from others when a crash tears it.
  FileUndo(HeldFile file, FileSpace& space, std::uint64_t sector, ChangeNumber first);

  std::uint64_t size() const { return size_of(*file_.reader()); }
  bool has_link() const { return file_.has_link(); }
  /// Whether a crash could still change the file. If not, this object can be dropped.
  bool is_needed() const;

  void before_write(ChangeNumber number, Extent bytes);
  void before_map();
  bool is_mapped() const { return image_.has_value(); }
  /// Call `find_stores` for the bytes that the next two remove, with an earlier number.
  void before_resize(ChangeNumber number, std::uint64_t size);
  /// Really replaces these bytes with a hole.
  void punch(ChangeNumber number, Extent bytes);
  /// Really extends the file, if it is shorter.
  void extend(ChangeNumber number, std::uint64_t size);
  /// Logs the stores into a shared mapping that have changed these bytes since the last call.
  void find_stores(ChangeNumber number, Extent bytes);
  /// Whether `find_stores` has found any since the last call of this function.
  bool take_new_stores() { return std::exchange(has_new_stores_, false); }

  /// Returns the last resize so far without which these bytes cannot be durable, or 0.
  ChangeNumber resize_needed_by(Extent bytes) const;
  /// The next four apply to the changes up to `last` in the pages of `bytes`.
  std::uint64_t dirty_bytes(ChangeNumber last, Extent bytes) const;
  std::string take_back(ChangeNumber last, Extent bytes, std::uint64_t bits);
  void persist_pages(ChangeNumber last, Extent bytes);
  void fail_pages(ChangeNumber last, Extent bytes);
  void persist_resizes(ChangeNumber last);
  /// Returns the resizes that cut bytes and are not durable.
  std::vector<ChangeNumber> cuts() const;
  /// Gives the real file its state after a crash in which the journal was committed up to `last`.
  /// This object must be dropped afterwards.
  void lose_power(ChangeNumber last, std::uint64_t bits, bool torn);

 private:
  struct Change {
    ChangeNumber number = 0;
    Extent bytes;     // Within the page.
    std::string old;  // Without trailing zeros.
    bool is_cut = false;
  };
  struct Page {
    std::vector<Change> changes;
    ChangeNumber dirtied = 0;  // No earlier sync writes the page.
  };
  struct Resize {
    ChangeNumber number = 0;
    std::uint64_t old_size = 0;
    Extent cut;  // It is empty for a growth.
    FileSpace freed;
  };
  using Pages = std::map<std::uint64_t, Page>;         // By offset.
  using Image = std::map<std::uint64_t, std::string>;  // The same, without trailing zeros.

  /// Returns the pages of `bytes` that hold anything but zeros.
  Image read_pages(Extent bytes) const;
  void log(std::uint64_t page, Change change);
  void log_resize(std::uint64_t from, Resize resize);
  void log_cut(ChangeNumber number, Extent cut, FileSpace freed);
  void forget_cut_data(Pages& pages, const Resize& resize) const;
  /// Restores the page, in which each sector may keep some of its first `candidates` changes.
  void undo_page(int out, std::uint64_t offset, const Page& page, std::size_t candidates,
                 std::uint64_t bits) const;

  HeldFile file_;
  FileSpace& space_;
  std::uint64_t sector_, page_;  // In bytes. A page consists of whole sectors.
  ChangeNumber first_;
  Pages dirty_;
  Pages failed_;  // A failed sync has marked them clean, although the disk lacks their changes.
  std::deque<Resize> resizes_;
  /// For each offset, the last resize that affects the file from there on. Both columns ascend.
  std::map<std::uint64_t, ChangeNumber> resized_from_;
  std::optional<Image> image_;  // What a mapped file held when its changes were last logged.
  bool has_new_stores_ = false;
};

}  // namespace seedbed::external
