// The files of a disk as a value. Copies share their files and pages until one of them changes, so
// a state takes little more memory and time than its difference from the one it was made from.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/os/descriptor.h"
#include "sim/programs/tracer/machine/inode.h"

namespace seedbed::tracer::crash {

inline constexpr std::uint64_t kPage = 4'096, kSector = 512;

/// A value that is copied on write, and that remembers its hash. It belongs to one thread.
template <class T>
class Shared {
 public:
  const T& operator*() const { return box_->value; }
  const T* operator->() const { return &box_->value; }
  bool is(const Shared& other) const { return box_ == other.box_; }

  T& edit() {
    if (box_.use_count() > 1) box_ = std::make_shared<Box>(*box_);
    box_->has_hash = false;
    return box_->value;
  }
  std::uint64_t hash(std::uint64_t (&compute)(const T&)) const {
    if (!std::exchange(box_->has_hash, true)) box_->hash = compute(box_->value);
    return box_->hash;
  }

 private:
  struct Box {
    T value = {};
    std::uint64_t hash = 0;
    bool has_hash = false;
  };
  std::shared_ptr<Box> box_ = std::make_shared<Box>();
};

/// An index of a DiskState. Unlike an inode number, it is never used again.
using FileId = std::size_t;
/// The machine's own folder, with the entries `data` and `disk`. As the file of a sync, it stands
/// for all files.
inline constexpr FileId kWholeDisk = 0;

/// A file of any type.
struct DiskFile {
  void write(std::uint64_t offset, std::string_view bytes);
  void erase(os::Extent bytes);
  void resize(std::uint64_t new_size);
  /// Whether these bytes, which lie within one page, are there already. A hole has zeros.
  bool holds(std::uint64_t offset, std::string_view bytes) const;

  std::uint32_t mode = 0;
  std::uint64_t size = 0;
  Inode inode = {};
  std::map<std::uint64_t, Shared<std::string>> pages = {};  // By offset. They may be short.
  std::map<std::string, FileId> entries = {};
};

using DiskState = std::vector<Shared<DiskFile>>;

struct DiskName {
  std::string path;  // From the machine's folder, such as /data/db or /disk/var/lib/db.
  FileId file = kWholeDisk;

  std::string seen() const { return path.starts_with("/disk") ? path.substr(5) : path; }
};
/// A folder precedes its entries, which are sorted. If lost renames have left a folder with two
/// names, only the first one counts.
std::vector<DiskName> names_in(const DiskState& disk);

/// It covers all but the holes, the inode numbers, and the times other than a file's modification.
std::uint64_t hash_of_disk(const DiskState& disk);

}  // namespace seedbed::tracer::crash
