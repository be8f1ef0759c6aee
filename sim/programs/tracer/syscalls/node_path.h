// A path argument of a system call, translated to the real path in the node's folders.
#pragma once

#include <fcntl.h>

#include <optional>
#include <string>
#include <string_view>

#include "sim/programs/tracer/proc/tree.h"
#include "sim/programs/tracer/syscalls/syscall.h"

namespace seedbed::tracer {

class NodePath {
 public:
  /// A relative path starts at the descriptor `folder`, or at the working directory for AT_FDCWD.
  NodePath(Task& task, int folder, UserString given);
  NodePath(Task& task, int folder, std::string given);

  /// The path for the kernel, which takes it together with the same `folder`.
  UserString argument() const;
  bool is_changed() const { return is_changed_; }
  const std::string& given() const { return given_; }
  bool is_empty() const { return given_.empty(); }
  /// Returns the real path of the folder at which a relative path starts.
  const std::string& start() const;
  /// Returns the real path in its absolute form. It has a ".." only if it cannot be resolved.
  std::string absolute() const;
  /// The same, with the symbolic links resolved as far as the path exists.
  std::string target() const;
  /// The same for a name that a call creates or removes, which may itself be a link.
  std::string entry() const;

  /// Makes this path lead to another real one.
  void redirect(std::string real);

  /// Opens the path in the tracer with O_PATH, which saves the stop of a call in the program.
  /// Returns nothing if it does not exist, and an empty descriptor if only the program can tell.
  std::optional<os::Descriptor> look_up(bool follows) const;
  /// These let the same call pass without a stop next time. See shortcuts::Answers::remember.
  void remember_answer(const std::string& real, std::string_view bytes) const;
  void remember_translation() const;

  /// Its entry is set if the path names a generated file, such as one in /proc.
  const proc::Location& generated() const { return generated_; }
  bool is_generated(proc::Entry::Kind kind) const {
    return generated_.entry && generated_.entry->kind == kind;
  }
  /// Throws EACCES for an entry of /proc or /sys.
  void require_changeable() const;

  /// Passes on the result of a call. A system file that is missing is recorded as a gap.
  std::int64_t checked(std::int64_t result) const;

 private:
  std::string find_in(Overlay& overlay, const std::string& path);
  std::string translate(std::string folder, std::string_view path);
  std::string descend(const std::string& folder, const std::string& path);
  std::string own_copy_or(std::string real);

  Task* task_;
  int folder_;
  UserString address_;
  std::string given_, real_;
  std::string resolved_;  // It is empty if `start` is not a folder.
  mutable std::optional<std::string> start_;
  bool is_changed_ = false;
  proc::Location generated_;
};

/// Whether the real path lies on the node's disk, or in any of its folders.
bool is_on_disk(const Task& task, const std::string& real);
bool is_in_node(const Task& task, const std::string& real);
/// Updates the times of the folder in which this entry has changed.
void touch_folder_of(const Task& task, const std::string& real);
/// Tells the machine about a new name. `link` is the text of a symbolic link.
void note_created(const Task& task, const std::string& real, bool is_new_inode,
                  const std::string& link = "");

}  // namespace seedbed::tracer
