// A tree of files whose lower layers never change. An entry moves to the upper layer when it is
// first needed there: a folder or a link when it is looked up, and a file before it is changed.
// From then on its lower version is ignored.
//
// Paths begin with a slash, and "" is the root. All parents of a path must have been located.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace seedbed::tracer {

/// What a system call does with the entry at the end of a path.
struct PathUse {
  enum class Effect : std::uint8_t { kNone, kChange, kRemove, kMove };
  bool follows = true;
  Effect effect = Effect::kNone;
};

class LayeredTree {
 public:
  using Lower = std::optional<std::string>;  // A real path; "" is the host's root.
  using OnCopy = std::function<void(std::uint64_t inode, const std::string& real)>;
  using WasWritten = std::function<bool(std::uint64_t inode)>;
  struct Copy {
    std::string real;
    std::uint64_t inode = 0;
  };

  /// Creates the real folder `upper`.
  LayeredTree(std::string upper, Lower lower, OnCopy on_copy);

  const std::string& upper() const { return upper_; }
  /// The lower layers, by the path at which each appears.
  const std::map<std::string, std::string>& sources() const { return sources_; }
  /// The files that have moved up to be changed, by their real lower path.
  const std::map<std::string, Copy>& copies() const { return copies_; }

  /// Returns the real path.
  std::string locate(const std::string& path);
  void prepare(const std::string& path, PathUse::Effect effect);
  /// Returns the real paths of the entries that a folder has not taken over yet, by name.
  std::map<std::string, std::string> lower_entries(const std::string& folder) const;

  void create_folder(const std::string& path, mode_t mode = 0755);
  /// Both replace what is at the path. Without a source that exists, it becomes an empty folder.
  void mount(const std::string& path, const std::string& source);
  void mount_text(const std::string& path, const std::string& text);
  /// Undoes all changes outside these paths, and returns the lost files that were written.
  std::vector<std::string> discard_changes(const std::vector<std::string>& kept,
                                           const WasWritten& was_written);
  void note_copy(const std::string& real) const;

 private:
  Lower lower_of(const std::string& path) const;
  void take(const std::string& path, const std::string& lower);
  void forget(const std::string& path);

  std::string upper_;
  OnCopy on_copy_;
  std::map<std::string, std::string> sources_;
  std::map<std::string, Lower> taken_;  // The paths that have moved up, with their lower folders.
  std::map<std::string, Copy> copies_;
};

/// Returns 0 if nothing is there.
mode_t mode_at(const std::string& real);
std::string parent_path_of(const std::string& path);
/// The owner may read and write the copy. Throws NotSimulated.
void copy_regular_file(const std::string& from, const std::string& to);

}  // namespace seedbed::tracer
