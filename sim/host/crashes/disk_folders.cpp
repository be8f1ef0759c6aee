#include "sim/host/crashes/disk_folders.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "sim/external/base/descriptor.h"

namespace seedbed::host {

namespace {

namespace fs = std::filesystem;
using external::DiskImage;

constexpr std::uint64_t kCostOfFile = 32 << 10, kMostCopied = 4 << 20;

/// It stops counting above the limit.
std::uint64_t cost_of_copy(const fs::directory_entry& top) {
  std::error_code ignored;
  const auto cost_of = [&](const fs::directory_entry& entry) {
    return kCostOfFile +
           (fs::is_regular_file(entry.symlink_status()) ? entry.file_size(ignored) : 0);
  };
  std::uint64_t cost = cost_of(top);
  if (!fs::is_directory(top.symlink_status())) return cost;
  for (const auto& entry : fs::recursive_directory_iterator(
           top, fs::directory_options::skip_permission_denied, ignored)) {
    cost += cost_of(entry);
    if (cost > kMostCopied) break;
  }
  return cost;
}

void copy_to_image(const fs::path& real, const std::string& path, DiskImage& image) {
  struct stat status = {};
  if (lstat(real.c_str(), &status) != 0) return;
  if (S_ISLNK(status.st_mode)) {
    // A link that leaves the folder must lead to the same file from /data.
    const fs::path target = fs::read_symlink(real);
    const bool leaves =
        !(fs::path(path).parent_path() / target).lexically_normal().string().starts_with("/data/");
    image.entries.push_back(
        {.path = path,
         .mode = status.st_mode,
         .target = leaves ? (real.parent_path() / target).lexically_normal() : target});
  } else if (S_ISDIR(status.st_mode)) {
    image.entries.push_back({path, status.st_mode});
    std::error_code unreadable;
    for (const fs::directory_entry& entry : fs::directory_iterator(real, unreadable))
      copy_to_image(entry, path + "/" + entry.path().filename().string(), image);
  } else if (const external::Descriptor file(
                 S_ISREG(status.st_mode) ? open(real.c_str(), O_RDONLY | O_CLOEXEC) : -1);
             file) {
    const std::uint64_t size = external::size_of(*file);
    image.entries.push_back({path, status.st_mode, size, {{0, external::read_at(*file, 0, size)}}});
  }
}

}  // namespace

DiskImage disk_of_folder(const std::string& folder) {
  std::map<std::pair<std::uint64_t, std::string>, fs::path> by_cost;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder))
    by_cost[{cost_of_copy(entry), entry.path().filename()}] = entry;
  DiskImage image = {{{"/data", S_IFDIR | 0755}}};
  std::uint64_t total = 0;
  for (const auto& [key, real] : by_cost) {
    const auto& [cost, name] = key;
    total += cost;
    if (total <= kMostCopied) copy_to_image(real, "/data/" + name, image);
    else
      image.entries.push_back(
          {.path = "/data/" + name, .mode = S_IFLNK | 0777, .target = "/project/" + name});
  }
  std::ranges::sort(image.entries, {}, &DiskImage::Entry::path);
  return image;
}

void write_disk(const DiskImage& disk, const std::string& root, const std::string& project) {
  constexpr std::string_view kProject = "/project/";
  for (const DiskImage::Entry& entry : disk.entries) {
    const std::string path = root + entry.path;
    if (S_ISDIR(entry.mode)) {
      fs::create_directories(path);
    } else if (!entry.same_as.empty()) {
      std::error_code is_special;
      fs::create_hard_link(root + entry.same_as, path, is_special);
    } else if (S_ISLNK(entry.mode)) {
      fs::create_symlink(entry.target.starts_with(kProject)
                             ? project + entry.target.substr(kProject.size() - 1)
                             : entry.target,
                         path);
    } else if (S_ISREG(entry.mode)) {
      const external::Descriptor file(
          open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, entry.mode & ACCESSPERMS));
      if (!file || ftruncate(*file, static_cast<off_t>(entry.size)) != 0)
        external::fail("cannot create " + path);
      for (const auto& [offset, bytes] : entry.data) external::write_at(*file, offset, bytes);
    }
  }
}

}  // namespace seedbed::host
