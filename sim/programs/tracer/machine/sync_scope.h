// What a program asks a sync to make durable.
#pragma once

#include <cstddef>
#include <cstdint>

namespace seedbed::tracer {

struct SyncScope {
  static constexpr std::uint64_t kEveryFile = 0;
  static constexpr std::uint64_t kEnd = UINT64_MAX;

  /// The real inode number of a file or directory. `sync` and `syncfs` cover every file.
  std::uint64_t inode = kEveryFile;
  /// The bytes of a file from `from` up to `to`. The disk extends them to whole pages.
  std::uint64_t from = 0, to = kEnd;
  /// True for `fdatasync`, `msync`, O_DSYNC and RWF_DSYNC, which skip the file's renames and links.
  bool data_only = false;
  std::size_t disk = 0;  // The index of the file's disk in Machine::disks.
};

}  // namespace seedbed::tracer
