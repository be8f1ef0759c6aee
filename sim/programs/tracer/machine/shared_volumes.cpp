#include "sim/programs/tracer/machine/shared_volumes.h"

#include <filesystem>
#include <mutex>

#include "sim/base/os/descriptor.h"

namespace seedbed::tracer {

SharedVolume::SharedVolume(SharedVolumes& all, std::string root, const MachineOptions& options)
    : all_(all),
      root_(std::move(root)),
      disk_(root_ + "/trash", options.sector, options.writeback),
      tree_(std::make_shared<LayeredTree>(root_ + "/v", std::nullopt,
                                          [this](std::uint64_t real, const std::string& path) {
                                            all_.renew(real, Inode::kLongAgo);
                                            if (disk_.observer != nullptr)
                                              disk_.observer->after_copy(path);
                                          })) {
  std::filesystem::create_directory(root_ + "/trash");
  tree_->mount("", "");
}

std::shared_ptr<LayeredTree> SharedVolume::open(const std::string& source) {
  if (S_ISDIR(mode_at(source)) && tree_->lower_entries("").empty() &&
      std::filesystem::is_empty(tree_->upper()))
    tree_->mount("", source);
  return tree_;
}

Inode& SharedVolume::inode(std::uint64_t real) {
  if (!all_.inodes.contains(real)) all_.number(real, Inode::kLongAgo);
  return all_.inodes[real];
}

void SharedVolume::restore(std::uint64_t real, const Inode& status) { all_.inodes[real] = status; }

std::shared_ptr<SharedVolumes> SharedVolumes::at(const std::string& folder) {
  static std::mutex mutex;
  static std::map<std::string, std::weak_ptr<SharedVolumes>> all;
  const std::lock_guard lock(mutex);
  std::erase_if(all, [](const auto& entry) { return entry.second.expired(); });
  std::shared_ptr<SharedVolumes> found = all[folder].lock();
  if (found == nullptr) all[folder] = found = std::make_shared<SharedVolumes>(folder);
  return found;
}

SharedVolumes::~SharedVolumes() { os::remove_tree(folder_); }

SharedVolume& SharedVolumes::add(const std::string& name, const MachineOptions& options) {
  const std::string root = folder_ + "/" + std::to_string(volumes_.size() + 1);
  return volumes_.try_emplace(name, *this, root, options).first->second;
}

void SharedVolumes::renew(std::uint64_t real, timespec now) {
  number(real, now);
  for (auto& [name, volume] : volumes_) volume.disk().renew(real);
}

}  // namespace seedbed::tracer
