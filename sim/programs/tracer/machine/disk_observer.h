// Learns of each change to a disk. The arguments are those of UndoLog.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/programs/os/nanoseconds.h"
#include "sim/programs/tracer/machine/file_undo.h"
#include "sim/programs/tracer/machine/sync_scope.h"

namespace seedbed::tracer {

/// kCreate is for a new inode of any type, and kLink for a new name of an existing one.
enum class NameChange : std::uint8_t { kCreate, kLink, kRemove, kRename, kExchange };

class DiskObserver {
 public:
  virtual ~DiskObserver() = default;

  virtual void before_write(const std::string& path, std::uint64_t inode, os::Extent bytes) = 0;
  virtual void before_resize(const std::string& path, std::uint64_t inode, std::uint64_t size) = 0;
  virtual void before_punch(const std::string& path, std::uint64_t inode, os::Extent bytes) = 0;
  virtual void before_map(const std::string& path, std::uint64_t inode) = 0;
  /// Returns whether a write that needs a new block finds the disk full. If it `fits_in_part`, it
  /// is only cut short.
  virtual bool refuses_space(const std::string& path, std::uint64_t inode, bool fits_in_part) = 0;
  /// A new file has received the number of an earlier one.
  virtual void renew(std::uint64_t inode) = 0;
  virtual void after_name(NameChange change, const std::string& path,
                          const std::string& source) = 0;
  virtual void begin_sync(ChangeNumber number, const SyncScope& scope) = 0;
  virtual void end_sync(ChangeNumber number, const SyncScope& scope, bool has_failed) = 0;
  /// A call may have changed the mode, the times or the extended attributes.
  virtual void after_status(const std::string& path) = 0;
  /// An entry of an image has moved to the disk, which changes nothing that a program sees.
  virtual void after_copy(const std::string& path) = 0;
  /// A fault has put these bytes into the file, both in the cache and on the disk.
  virtual void after_damage(std::uint64_t inode, std::uint64_t offset, std::string_view bytes) = 0;
  /// No sync waits for a direct, asynchronous write. That is the last write when it takes off.
  virtual void set_in_flight(std::uint64_t request, bool is_in_flight) = 0;
  /// The program is about to write something or to wait, and may have stored into its mappings.
  virtual void look_for_stores() = 0;
  /// The inodes and offsets of the pages that are to be read-only in all mappings.
  virtual std::multimap<std::uint64_t, std::uint64_t> guarded_pages() const = 0;
  /// A trapped store may have changed these bytes.
  virtual void after_store(std::uint64_t inode, os::Extent bytes) = 0;
  virtual void on_fatal_signal() = 0;

  os::Nanoseconds now = 0;                          // The wall clock at the latest system call.
  std::function<std::vector<std::string>()> stack;  // It is set during a system call.
  std::function<std::vector<std::string>()> stack_of_store;  // It is set just after a trapped one.
  std::function<void(const std::string& path)> on_look_up;
  bool rations_space = false;  // Only then is `refuses_space` called.
  /// While it is set, all mappings of the disk are read-only, and the tracer completes each store.
  bool traps_stores = false;
  std::size_t traps = 0;
  bool has_untrapped_stores = false;   // The tracer has had to leave a mapping writable.
  bool has_read_only_mapping = false;  // `mprotect` could make it writable.
};

}  // namespace seedbed::tracer
