#include "sim/programs/crashes/disk_folders.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "sim/base/known_secrets.h"
#include "sim/base/os/descriptor.h"

namespace seedbed::crashes {

namespace {

namespace fs = std::filesystem;
using tracer::DiskImage;

constexpr std::uint64_t kCostOfFile = 4 << 10, kMostCopied = 4 << 20, kMostNeeded = 256 << 20;

/// It stops counting above the limit.
std::uint64_t cost_of_copy(const fs::directory_entry& top, std::uint64_t limit) {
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
    if (cost > limit) break;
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
  } else if (const os::Descriptor file(
                 S_ISREG(status.st_mode) ? open(real.c_str(), O_RDONLY | O_CLOEXEC) : -1);
             file) {
    const std::uint64_t size = os::size_of(*file);
    image.entries.push_back({path, status.st_mode, size, {{0, os::read_at(*file, 0, size)}}});
  }
}

}  // namespace

DiskImage disk_of_folder(const std::string& folder, const std::set<std::string>& needed) {
  std::map<std::pair<std::uint64_t, std::string>, fs::path> by_cost;
  for (const fs::directory_entry& entry : fs::directory_iterator(folder))
    by_cost[{cost_of_copy(entry, kMostCopied), entry.path().filename()}] = entry;
  DiskImage image = {{{"/data", S_IFDIR | 0755}}};
  std::uint64_t total = 0, total_needed = 0;
  for (const auto& [key, real] : by_cost) {
    const auto& [cost, name] = key;
    total += cost;
    const std::uint64_t extra =
        needed.contains(name) ? cost_of_copy(fs::directory_entry(real), kMostNeeded) : 0;
    const bool is_needed = extra > 0 && total_needed + extra <= kMostNeeded;
    total_needed += is_needed ? extra : 0;
    if (total <= kMostCopied || is_needed) copy_to_image(real, "/data/" + name, image);
    else
      image.entries.push_back(
          {.path = "/data/" + name, .mode = S_IFLNK | 0777, .target = "/project/" + name});
  }
  std::ranges::sort(image.entries, {}, &DiskImage::Entry::path);
  return image;
}

void relate_copies(tracer::crash::DiskState& disk, const std::string& folder) {
  using tracer::crash::FileId;
  constexpr std::string_view kData = "/data/";
  std::map<fs::path, FileId> by_path;
  std::map<std::pair<dev_t, ino_t>, FileId> by_inode;
  std::map<os::Nanoseconds, std::vector<FileId>> by_time;
  for (const auto& [path, id] : names_in(disk)) {
    by_path[path] = id;
    struct stat real = {};
    if (!S_ISREG(disk[id]->mode) ||
        lstat((fs::path(folder) / path.substr(kData.size())).c_str(), &real) != 0)
      continue;
    by_time[os::nanoseconds(real.st_mtim)].push_back(id);
    disk[by_path.at(fs::path(path).parent_path())].edit().entries[fs::path(path).filename()] =
        by_inode.try_emplace({real.st_dev, real.st_ino}, id).first->second;
  }
  timespec time = tracer::Inode::kLongAgo;
  for (const auto& [real, files] : by_time) {
    for (const FileId id : files) disk[id].edit().inode.modified = time;
    ++time.tv_sec;
  }
}

std::set<std::string> entries_with(const std::set<std::string>& paths, std::string_view folder) {
  std::set<std::string> names;
  for (const std::string& path : paths) {
    if (path.starts_with(folder))
      names.insert(path.substr(folder.size(), path.find('/', folder.size()) - folder.size()));
  }
  return names;
}

void write_disk(const tracer::crash::DiskState& disk, const std::string& root,
                const std::string& project) {
  constexpr std::string_view kProject = "/project/";
  std::map<tracer::crash::FileId, std::string> first_names;
  for (const tracer::crash::DiskName& name : names_in(disk)) {
    const tracer::crash::DiskFile& entry = *disk[name.file];
    const std::string path = root + detail::without_secrets(name.seen());
    const std::string target = detail::without_secrets(entry.inode.link);
    if (const auto [first, is_new] = first_names.try_emplace(name.file, path); !is_new) {
      std::error_code is_special;
      fs::create_hard_link(first->second, path, is_special);
    } else if (S_ISDIR(entry.mode)) {
      fs::create_directories(path);
    } else if (S_ISLNK(entry.mode)) {
      fs::create_symlink(
          target.starts_with(kProject) ? project + target.substr(kProject.size() - 1) : target,
          path);
    } else if (S_ISREG(entry.mode)) {
      const os::Descriptor file(
          open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, entry.mode & ACCESSPERMS));
      if (!file || ftruncate(*file, static_cast<off_t>(entry.size)) != 0)
        os::fail("cannot create " + path);
      for (const auto& [offset, page] : entry.pages) os::write_at(*file, offset, *page);
      const timespec times[] = {entry.inode.accessed, entry.inode.modified};
      futimens(*file, times);
    }
  }
  for (const char* if_empty : {"/var/tmp", "/var"}) rmdir((root + if_empty).c_str());
}

}  // namespace seedbed::crashes
