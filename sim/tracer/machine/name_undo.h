// The creations, links, renames, removals and extended attributes on a disk that are not durable.
//
// In a journal, a change persists with all earlier ones. POSIX also lets a sync persist a change
// alone, so each lists those that it depends on: the previous change of the same entry, the changes
// that named its file and the directories above it, and for the removal of a directory all changes
// inside. Any other change can be undone alone. Entries are identified by their directory's inode,
// which a rename leaves intact.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/os/descriptor.h"
#include "sim/tracer/machine/file_undo.h"

namespace seedbed::external {

/// A removed or replaced file that a crash may bring back. It is in the trash while this exists.
class KeptFile {
 public:
  KeptFile() = default;
  KeptFile(KeptFile&& other) noexcept { *this = std::move(other); }
  KeptFile& operator=(KeptFile&& other) noexcept;
  ~KeptFile();

 private:
  friend class NameUndo;

  std::string path_;  // It is empty if there was nothing to keep.
  std::uint64_t inode_ = 0;
  /// A directory cannot be linked, so the trash has an empty substitute, and this descriptor
  /// prevents the reuse of its inode number.
  Descriptor directory_;
  std::shared_ptr<char> link_;  // Shared by all of the inode's links in the trash.
};

class NameUndo {
 public:
  enum class Kind { kCreate, kLink, kRemove, kRename, kExchange, kAttributes };

  NameUndo(std::string trash, bool is_journal)
      : trash_(std::move(trash)), is_journal_(is_journal) {}

  KeptFile keep(const std::string& path);
  /// The number of links that the trash adds to a file.
  std::size_t kept_links(std::uint64_t inode) const;
  /// Logs a change that has just succeeded. Only renames and exchanges have a `source`.
  void log(ChangeNumber number, Kind kind, const std::string& path, const std::string& source,
           KeptFile kept);
  void log_attributes(ChangeNumber number, std::uint64_t inode, std::function<void()> restore);

  /// These persist changes up to `last`, together with those that they depend on.
  void persist_all(ChangeNumber last);
  void persist_entries(std::uint64_t directory, ChangeNumber last);
  void persist_names_of(std::uint64_t inode, ChangeNumber last, bool only_creation);
  void persist_attributes_of(std::uint64_t inode, ChangeNumber last);
  /// Returns the changes up to `last` that are not durable, in order.
  std::vector<ChangeNumber> pending(ChangeNumber last) const;
  /// Keeps the changes up to `last`, and undoes all others.
  void lose_power(ChangeNumber last);

 private:
  struct Entry {
    std::uint64_t directory = 0;
    std::string name;
  };
  struct Change {
    Kind kind = Kind::kCreate;
    std::vector<Entry> entries;        // That of `path`, and then that of `source`.
    std::vector<std::uint64_t> named;  // The inodes that received a name.
    std::vector<ChangeNumber> needs;   // Some may be durable already.
    KeptFile kept;
    std::uint64_t inode = 0;  // Only kAttributes has this and `restore`.
    std::function<void()> restore;
  };
  struct Directory {
    Descriptor handle;
    std::set<ChangeNumber> changes;            // It is never empty.
    std::map<std::string, ChangeNumber> last;  // The last change of each entry.
  };

  void add_entry(ChangeNumber number, Change& change, const std::string& path);
  void need_names_of(std::uint64_t inode, Change& change) const;
  std::string path_of(const Entry& entry) const;
  void persist(ChangeNumber number);
  void undo(const Change& change);
  void drop(ChangeNumber number);

  std::string trash_;
  bool is_journal_;
  std::uint64_t kept_ = 0;
  std::size_t removed_directories_ = 0;  // The changes that hold a descriptor of one.
  std::map<std::uint64_t, std::weak_ptr<char>> links_;  // By inode.
  std::map<ChangeNumber, Change> changes_;
  std::map<std::uint64_t, Directory> directories_;         // By inode.
  std::map<std::uint64_t, std::set<ChangeNumber>> names_;  // The changes that named each inode.
  std::set<std::pair<std::uint64_t, ChangeNumber>> attributes_;  // With their inodes.
};

}  // namespace seedbed::external
