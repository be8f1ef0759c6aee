// Keeps a node's programs from changing the host's files. Before a program creates, removes,
// renames or writes one, its node gets a private copy, to which that path leads from then on. The
// copies mirror the host's tree, and a private path without a copy is one that the node has
// removed.
//
// All paths are real, absolute and free of symbolic links.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace seedbed::tracer {

/// Whether `path` is `folder` or lies in it.
inline bool is_below(const std::string& path, const std::string& folder) {
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/');
}

class HostFiles {
 public:
  /// `root` is the machine's folder. `on_copy` receives the inode of each new copy.
  HostFiles(std::string root, std::function<void(std::uint64_t)> on_copy)
      : root_(std::move(root)), copies_(root_ + "/host"), on_copy_(std::move(on_copy)) {}

  /// Lets programs really change this file, or anything in this folder.
  void allow(std::string path) { allowed_.push_back(std::move(path)); }
  bool is_allowed(const std::string& path) const;
  bool leads_to_allowed(const std::string& folder) const;
  /// The files of this real folder belong to the node, like those of its own.
  void add_own_folder(std::string folder) { shared_ = std::move(folder); }
  /// Returns folders that hold all that programs may really change.
  std::vector<std::string> changeable_folders() const;
  /// Whether programs must neither create nor change this path.
  bool is_foreign(const std::string& path) const;
  /// Whether this is an existing file of the host that programs must not change.
  bool is_protected(const std::string& path) const;

  /// Returns the path of the copy, which is empty unless `with_contents`. A path that does not
  /// exist gets no copy, but is private too. Throws NotSimulated for a tree that is too large.
  std::string make_private(const std::string& path, bool with_contents);
  bool has_private_paths() const { return !private_.empty(); }
  /// Returns where the path leads if it or a folder above it is private.
  std::optional<std::string> copy_of(const std::string& path) const;
  bool is_copy(const std::string& path) const { return is_below(path, copies_); }
  std::string original_of(const std::string& copy) const { return copy.substr(copies_.size()); }
  /// Returns the names of the private entries of a folder, including the removed ones.
  std::vector<std::string> private_names_in(const std::string& folder) const;

 private:
  void copy_tree(const std::string& path, bool with_contents);

  std::string root_, copies_;
  std::function<void(std::uint64_t)> on_copy_;
  std::vector<std::string> allowed_;
  std::set<std::string> private_;
  std::uint64_t copied_bytes_ = 0;
  std::string shared_;
};

}  // namespace seedbed::tracer
