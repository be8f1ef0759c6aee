// The page cache of a simulated disk. The real files hold what programs see, and this log knows
// which of their bytes no sync has covered, and what they replaced. It passes each change on to its
// observer, from whose recording ../crash_states derives what a power failure leaves.
//
//   log.before_write(path, inode, offset, size);
//   const Mark mark = log.begin_sync({.inode = inode});   // The disk takes its time, and then:
//   log.end_sync(mark);
//
// file_space.h has the rules for a full disk. All paths and inode numbers are real ones.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>

#include "sim/programs/tracer/machine/disk_observer.h"
#include "sim/programs/tracer/machine/file_space.h"
#include "sim/programs/tracer/machine/file_undo.h"
#include "sim/programs/tracer/machine/sync_scope.h"

namespace seedbed::tracer {

class UndoLog {
 public:
  static constexpr std::uint64_t kAtEnd = UINT64_MAX;
  /// The changes that a sync covers.
  struct Mark {
    SyncScope scope;
    ChangeNumber changes = 0;  // Those in the scope up to this number.
  };

  /// `trash` is a folder next to the disk's, for links to the files that the log holds. See
  /// MachineOptions for the other two.
  UndoLog(std::string trash, std::uint32_t sector, std::int64_t writeback)
      : sector_(sector), writeback_(writeback), trash_(std::move(trash)) {}

  // --- The contents of regular files. `path` is any way to open one, such as /proc/PID/fd/N.

  /// Returns the offset at which the write begins, which is the file's size for kAtEnd.
  std::uint64_t before_write(const std::string& path, std::uint64_t inode, std::uint64_t offset,
                             std::uint64_t size);
  /// Call this before `truncate`, `ftruncate` or an open with O_TRUNC, unless that will fail.
  void before_resize(const std::string& path, std::uint64_t inode, std::uint64_t size);
  /// Stores into a shared mapping are invisible, so the file is compared with a copy at each sync.
  void before_map(const std::string& path, std::uint64_t inode);
  /// Whether a comparison has found stores since the last call.
  bool take_new_stores(std::uint64_t inode);

  // --- Space. The tracer reaches these through Machine::allocate, `room_for` and `renew`.

  /// Both change the real file themselves.
  void punch(const std::string& path, std::uint64_t inode, os::Extent bytes);
  void reserve(const std::string& path, std::uint64_t inode, os::Extent bytes, bool keep_size);
  /// Returns how many bytes of a write precede the first one that needs a new block. The
  /// file grows by blocks of the size `append_block`.
  std::uint64_t allocated_prefix(const std::string& path, std::uint64_t inode, std::uint64_t offset,
                                 std::uint64_t size, std::uint64_t append_block);
  /// Returns the space that a file of this size occupies, as `stat` reports it.
  std::uint64_t allocated_bytes(std::uint64_t inode, std::uint64_t size) const;
  /// Forgets the blocks of an earlier file that had this inode number.
  void renew(std::uint64_t inode);

  // --- Names. Paths are absolute.

  /// The number of links that the trash adds to a file.
  std::size_t kept_links(std::uint64_t inode) const;
  /// Call this after the change has succeeded. Only renames and exchanges have a `source`.
  void after_name(NameChange change, const std::string& path, const std::string& source = "") {
    if (observer != nullptr) observer->after_name(change, path, source);
  }

  // --- Syncs and crashes.

  Mark begin_sync(const SyncScope& scope);
  /// Returns the number of bytes that were written and that this sync covers.
  std::uint64_t bytes_of(const Mark& mark) const;
  /// Restores one sector of the last write that the sync covers, and returns the bytes it held.
  std::string take_back(const Mark& mark, std::uint64_t bits);
  /// Like Linux, a sync that has failed marks its pages clean without persisting them. They stay
  /// readable, and reach the disk only if they are written again.
  void end_sync(const Mark& mark, bool has_failed = false);
  /// Makes old writes durable. Call it before programs run, with the time in nanoseconds.
  void advance(std::int64_t time);
  /// Forgets all unsynced changes. Call it when the files have become what the disk holds.
  void forget();

  DiskObserver* observer = nullptr;

 private:
  FileUndo& open_file(const std::string& path, std::uint64_t inode);

  std::uint64_t sector_;
  std::int64_t writeback_;
  std::string trash_;
  ChangeNumber changes_ = 0;
  std::map<std::uint64_t, FileSpace> spaces_;  // By inode, for every file that was ever changed.
  std::map<std::uint64_t, FileUndo> files_;    // By inode; only those that a crash may change.
  std::deque<std::pair<std::int64_t, Mark>> aging_;  // With the time of the last write.
  std::int64_t time_ = 0;                            // Of the last call to `advance`.
  std::int64_t next_mark_ = 0;
};

}  // namespace seedbed::tracer
