// The file tree of a machine that runs an image. The image and the mounted files of the host are
// lower layers of a tree on the simulated disk, so every change happens where a crash can undo it.
// Each tmpfs and each shared volume is a tree of its own, which is not on that disk.
//
// Symbolic links keep their text, so the kernel must never follow one. `find` resolves them all.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/programs/tracer/machine/layered_tree.h"
#include "sim/programs/tracer/machine/root_options.h"
#include "sim/programs/tracer/machine/shared_volumes.h"

namespace seedbed::tracer {

class Overlay {
 public:
  struct Place {
    std::string path;
    bool is_outside = false;  // `path` is then not yet translated, and begins with a boundary.
  };

  /// `boundaries` are the paths that the machine provides itself, such as /proc. `scratch` is a
  /// real folder for the overlay's own files. `shared` may be null if no mount needs it.
  Overlay(RootOptions options, std::string upper, std::string scratch,
          std::vector<std::string> boundaries, LayeredTree::OnCopy on_copy, SharedVolumes* shared);

  /// Translates an absolute path that a program uses.
  Place find(const std::string& path, PathUse use = {});
  /// The inverse, for a real path in any layer.
  std::optional<std::string> seen(const std::string& real) const;
  /// Whether this real file belongs to the image, and not to a mount.
  bool is_in_image(const std::string& real) const;
  /// Whether a path without links lies outside every tmpfs and shared volume.
  bool is_in_own_tree(const std::string& path) const { return route(path).first == own_.get(); }
  bool is_in_upper_layer(const std::string& real) const { return tree_at(real) != nullptr; }
  /// Returns the real paths of the entries that a real folder has not taken over yet, by name.
  std::map<std::string, std::string> lower_entries(const std::string& real) const;
  /// How many files have moved up to be changed, and where this real one is now, or "".
  std::size_t copies() const;
  std::string copy_of(const std::string& real) const;
  /// Returns the file that the kernel must execute, so that this one gets the image's loader.
  std::string executable_for(const std::string& real);

  void mount(const Mount& mount);
  /// Empties the mounts of kind kTmpfs. No program may be running.
  void boot();
  /// Undoes the changes outside the mounts, and returns the lost files that were written.
  std::vector<std::string> recreate(const LayeredTree::WasWritten& was_written);
  /// Counts the calls of `mount` and `recreate`, after which any path may lead elsewhere.
  std::uint64_t rebuilds() const { return rebuilds_; }

 private:
  /// The path at which a tree is mounted is "" in it, except in `own_`.
  struct Mounted {
    std::shared_ptr<LayeredTree> tree;
    bool is_tmpfs = false;
  };

  bool is_boundary(const std::string& path) const;
  /// Returns the tree that holds the path, and the path in it.
  std::pair<LayeredTree*, std::string> route(const std::string& path) const;
  const LayeredTree* tree_at(const std::string& real) const;
  std::string locate(const std::string& path);
  std::optional<std::string> create_mount_point(const std::string& target);
  void create_usual_folders();

  RootOptions options_;
  std::string image_, scratch_, programs_, loop_;
  std::vector<std::string> boundaries_;
  LayeredTree::OnCopy on_copy_;
  SharedVolumes* shared_;
  std::shared_ptr<LayeredTree> own_;
  std::map<std::string, Mounted> mounted_;      // By the resolved target. The root is one, too.
  std::map<std::string, std::string> patched_;  // The version of each program that was copied.
  std::uint64_t rebuilds_ = 0;
};

}  // namespace seedbed::tracer
