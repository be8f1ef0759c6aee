// The volumes that the machines of one run have in common. Their programs take turns, so they can
// use the same real files, and the kernel's own locks. These files are on no simulated disk.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "sim/os/descriptor.h"
#include "sim/tracer/machine/inode.h"
#include "sim/tracer/machine/layered_tree.h"

namespace seedbed::external {

class SharedVolumes {
 public:
  /// Returns the one object for this real folder, which is removed with it.
  static std::shared_ptr<SharedVolumes> at(const std::string& folder) {
    static std::mutex mutex;
    static std::map<std::string, std::weak_ptr<SharedVolumes>> all;
    const std::lock_guard lock(mutex);
    std::erase_if(all, [](const auto& entry) { return entry.second.expired(); });
    std::shared_ptr<SharedVolumes> found = all[folder].lock();
    if (found == nullptr) all[folder] = found = std::make_shared<SharedVolumes>(folder);
    return found;
  }

  explicit SharedVolumes(std::string folder) : folder_(std::move(folder)) {}
  SharedVolumes(const SharedVolumes&) = delete;
  SharedVolumes& operator=(const SharedVolumes&) = delete;
  ~SharedVolumes() { remove_tree(folder_); }

  const std::string& folder() const { return folder_; }
  /// An empty volume begins with the files of the first real folder `source` that has any.
  std::shared_ptr<LayeredTree> open(const std::string& name, const std::string& source) {
    std::shared_ptr<LayeredTree>& tree = trees_[name];
    if (tree == nullptr) {
      tree = std::make_shared<LayeredTree>(
          folder_ + "/" + std::to_string(trees_.size()), std::nullopt,
          [this](std::uint64_t real, const std::string&) { renew(real, Inode::kLongAgo); });
      tree->mount("", "");
    }
    if (S_ISDIR(mode_at(source)) && tree->lower_entries("").empty() &&
        std::filesystem::is_empty(tree->upper()))
      tree->mount("", source);
    return tree;
  }
  void renew(std::uint64_t real, timespec now) { inodes[real] = {++last_inode_, now, now, now}; }

  std::map<std::uint64_t, Inode> inodes;             // By their real numbers.
  std::map<std::string, std::string> socket_owners;  // The machine that has bound each real path.

 private:
  std::string folder_;
  std::map<std::string, std::shared_ptr<LayeredTree>> trees_;
  std::uint64_t last_inode_ = std::uint64_t{1} << 30;
};

}  // namespace seedbed::external
