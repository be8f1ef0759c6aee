// The disk of a simulated machine. The real folder is the page cache, and this log holds what is
// needed to turn it into the durable state. A write saves the bytes that it overwrites, a sync only
// drops entries, and a power failure applies the remaining ones backwards.
//
//   log.before_write(path, inode, offset, size);
//   const Mark mark = log.begin_sync({.inode = inode});   // The disk takes its time, and then:
//   log.end_sync(mark);
//   log.lose_power(bits, torn);
//
// file_undo.h has the rules for contents, name_undo.h those for names, and file_space.h those for a
// full disk. All paths and inode numbers are real ones.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "sim/tracer/machine/disk_observer.h"
#include "sim/tracer/machine/file_space.h"
#include "sim/tracer/machine/file_undo.h"
#include "sim/tracer/machine/name_undo.h"
#include "sim/tracer/machine/sync_scope.h"

namespace seedbed::external {

class UndoLog {
 public:
  static constexpr std::uint64_t kAtEnd = UINT64_MAX;
  /// The changes that a sync covers.
  struct Mark {
    SyncScope scope;
    ChangeNumber changes = 0;  // Those in the scope up to this number.
    ChangeNumber resizes = 0;  // The same for the sizes of files.
  };

  /// `trash` is a folder next to the disk's, for removed files that may come back. See
  /// MachineOptions for the other two.
  UndoLog(std::string trash, std::uint32_t sector, bool strict_names)
      : sector_(sector),
        strict_names_(strict_names),
        trash_(std::move(trash)),
        names_(trash_, !strict_names) {}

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
  void punch(const std::string& path, std::uint64_t inode, Extent bytes);
  void reserve(const std::string& path, std::uint64_t inode, Extent bytes, bool keep_size);
  /// Returns how many bytes of a write precede the first one that needs a new block. The
  /// file grows by blocks of the size `append_block`.
  std::uint64_t allocated_prefix(const std::string& path, std::uint64_t inode, std::uint64_t offset,
                                 std::uint64_t size, std::uint64_t append_block);
  /// Returns the space that a file of this size occupies, as `stat` reports it.
  std::uint64_t allocated_bytes(std::uint64_t inode, std::uint64_t size) const;
  /// Forgets the blocks of an earlier file that had this inode number.
  void renew(std::uint64_t inode);

  // --- Names. Paths are absolute. Except for `keep`, call these after a change has succeeded.

  /// Call this before a name is removed or replaced, and pass the result to `removed` or `renamed`.
  /// If the change fails, just drop the result.
  KeptFile keep(const std::string& path) { return names_.keep(path); }
  /// The number of links that the trash adds to a file.
  std::size_t kept_links(std::uint64_t inode) const;
  /// `created` is for a new inode of any type, and `linked` for a new name of an existing one.
  void created(const std::string& path);
  void linked(const std::string& path);
  void removed(const std::string& path, KeptFile kept);
  void renamed(const std::string& from, const std::string& to, KeptFile kept);
  void exchanged(const std::string& a, const std::string& b);
  /// Extended attributes share the journal with names. `restore` undoes their change.
  void changed_attributes(std::uint64_t inode, std::function<void()> restore) {
    names_.log_attributes(++changes_, inode, std::move(restore));
  }

  // --- Syncs and crashes.

  Mark begin_sync(const SyncScope& scope);
  /// Returns the number of bytes that were written and that this sync covers.
  std::uint64_t bytes_of(const Mark& mark) const;
  /// Restores one sector of the last write that the sync covers, and returns the bytes it held.
  std::string take_back(const Mark& mark, std::uint64_t bits);
  void end_sync(const Mark& mark);
  /// Marks the sync's pages clean without persisting them, as Linux does. They stay readable, and
  /// reach the disk only if they are written again.
  void fail_sync(const Mark& mark);
  /// Undoes the data that was not synced. If `torn`, each sector and each file's size instead keep
  /// a random prefix of their changes. Names and truncations may survive in both cases, but only in
  /// their common order. No program may be running.
  void lose_power(std::uint64_t bits, bool torn);
  /// Leaves the files as they are, and forgets how to undo their changes.
  void forget() { names_.persist_all(changes_), files_.clear(), spaces_.clear(); }

  DiskObserver* observer = nullptr;

 private:
  void log_name(NameUndo::Kind kind, const std::string& path, const std::string& source = "",
                KeptFile kept = {});
  FileUndo& open_file(const std::string& path, std::uint64_t inode);
  ChangeNumber choose_last_commit(std::uint64_t bits, bool torn) const;

  std::uint64_t sector_;
  bool strict_names_;
  std::string trash_;
  ChangeNumber changes_ = 0;
  ChangeNumber last_synced_ = 0;  // Any completed sync may have committed the names up to here.
  std::map<std::uint64_t, FileSpace> spaces_;  // By inode, for every file that was ever changed.
  std::map<std::uint64_t, FileUndo> files_;    // By inode; only those that a crash may change.
  NameUndo names_;
};

}  // namespace seedbed::external
