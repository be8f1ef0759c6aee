// The volumes that the machines of one run have in common. Their programs take turns, so they can
// use the same real files, and the kernel's own locks. Each volume is a simulated disk of its own.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/programs/tracer/machine/disk_files.h"
#include "sim/programs/tracer/machine/layered_tree.h"
#include "sim/programs/tracer/machine/options.h"

namespace seedbed::tracer {

namespace crash {
class RecordedDisk;
}
class SharedVolumes;

class SharedVolume final : public DiskFiles {
 public:
  SharedVolume(SharedVolumes& all, std::string root, const MachineOptions& options);

  /// An empty volume begins with the files of the first real folder `source` that has any.
  std::shared_ptr<LayeredTree> open(const std::string& source);

  const std::string& root() const override { return root_; }
  std::vector<std::string> tops() const override { return {tree_->upper()}; }
  UndoLog& disk() override { return disk_; }
  Inode& inode(std::uint64_t real) override;
  void restore(std::uint64_t real, const Inode& status) override;
  /// Each machine may mount the volume elsewhere, so this is the path within it.
  std::string seen(const std::string& path) const override {
    return path.substr(tree_->upper().size());
  }
  bool keeps_link_text(const std::string&) const override { return true; }
  std::string link_target(const std::string& given, const std::string&) const override {
    return given;
  }

 private:
  SharedVolumes& all_;
  std::string root_;
  UndoLog disk_;
  std::shared_ptr<LayeredTree> tree_;

 public:
  std::set<std::string> users;  // The roots of the machines that mount it and run a program.
  std::shared_ptr<crash::RecordedDisk> recording;  // It observes `disk_`, so it must end first.
};

class SharedVolumes {
 public:
  /// Returns the one object for this real folder, which is removed with it.
  static std::shared_ptr<SharedVolumes> at(const std::string& folder);

  explicit SharedVolumes(std::string folder) : folder_(std::move(folder)) {}
  SharedVolumes(const SharedVolumes&) = delete;
  SharedVolumes& operator=(const SharedVolumes&) = delete;
  ~SharedVolumes();

  const std::string& folder() const { return folder_; }
  /// Creates the volume with the disk settings of this machine, unless it exists.
  SharedVolume& add(const std::string& name, const MachineOptions& options);
  SharedVolume& named(const std::string& name) { return volumes_.at(name); }
  /// Gives a file the status that programs see.
  void number(std::uint64_t real, timespec now) { inodes[real] = {++last_inode_, now, now, now}; }
  /// The same for a new file, which may have the real number of an earlier one.
  void renew(std::uint64_t real, timespec now);

  std::map<std::uint64_t, Inode> inodes;             // By their real numbers.
  std::map<std::string, std::string> socket_owners;  // The machine that has bound each real path.

 private:
  std::string folder_;
  std::map<std::string, SharedVolume> volumes_;
  std::uint64_t last_inode_ = std::uint64_t{1} << 30;
};

}  // namespace seedbed::tracer
