#include "sim/programs/tracer/machine/disk_image.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>

#include "sim/programs/tracer/machine/machine.h"

namespace seedbed::tracer {

namespace {

/// Appends the real paths of a folder and of all that it holds.
void list_tree(const std::filesystem::path& real, std::vector<std::string>& paths) {
  paths.push_back(real);
  if (!std::filesystem::is_directory(std::filesystem::symlink_status(real))) return;
  std::vector<std::filesystem::path> inside(std::filesystem::directory_iterator(real), {});
  std::sort(inside.begin(), inside.end());
  for (const std::filesystem::path& path : inside) list_tree(path, paths);
}

struct stat status_at(const std::string& real) {
  struct stat status = {};
  if (lstat(real.c_str(), &status) != 0) os::fail("cannot examine " + real);
  return status;
}

/// The modes follow later, because they may forbid writing.
void create_from_image(const Machine& machine, const DiskImage::Entry& entry) {
  const std::string real = machine.real(entry.path);
  if (S_ISDIR(entry.mode)) {
    std::filesystem::create_directories(real);
  } else if (!entry.same_as.empty()) {
    if (link(machine.real(entry.same_as).c_str(), real.c_str()) != 0)
      os::fail("cannot link " + real);
  } else if (S_ISLNK(entry.mode)) {
    std::filesystem::create_symlink(machine.link_target(entry.target, real), real);
  } else if (mknod(real.c_str(), (entry.mode & S_IFMT) | 0600, 0) != 0) {
    os::fail("cannot create " + real);
  } else if (S_ISREG(entry.mode)) {
    const os::Descriptor file = os::open_own(real, O_WRONLY);
    if (ftruncate(*file, static_cast<off_t>(entry.size)) != 0) os::fail("cannot resize " + real);
    for (const auto& [offset, bytes] : entry.data) os::write_at(*file, offset, bytes);
  }
}

}  // namespace

DiskImage Machine::save_disk() const {
  constexpr std::uint64_t kLargestPiece = 1 << 26;  // One read or write has a limited size.
  std::vector<std::string> paths;
  for (const std::string& top : disk_tops()) {
    if (std::filesystem::exists(std::filesystem::symlink_status(top))) list_tree(top, paths);
  }
  DiskImage image;
  std::map<std::uint64_t, std::string> first_names;  // By real inode.
  for (const std::string& path : paths) {
    const struct stat status = status_at(path);
    if (S_ISSOCK(status.st_mode)) continue;
    DiskImage::Entry& entry =
        image.entries.emplace_back(DiskImage::Entry{seen(path), status.st_mode});
    const auto [first, is_new] = first_names.try_emplace(status.st_ino, entry.path);
    if (!is_new) {
      entry.same_as = first->second;
      continue;
    }
    if (const auto known = inodes_.find(status.st_ino); known != inodes_.end()) {
      entry.attributes = known->second.attributes;
      entry.target = known->second.link;
    }
    if (S_ISLNK(status.st_mode) && entry.target.empty()) {
      entry.target = seen(std::filesystem::read_symlink(path));
    }
    if (!S_ISREG(status.st_mode)) continue;
    const os::Descriptor file = os::open_own(path, O_RDONLY);
    entry.size = os::size_of(*file);
    for (const os::Extent& bytes : os::extents_of(*file)) {
      for (std::uint64_t at = bytes.from; at < bytes.to; at += kLargestPiece) {
        entry.data[at] = os::read_at(*file, at, std::min(kLargestPiece, bytes.to - at));
      }
    }
  }
  return image;
}

void Machine::load_disk(const DiskImage& image) {
  for (const DiskImage::Entry& entry : image.entries) {
    if (const std::string path = real(entry.path); !is_on_disk(path) || is_shared(path)) {
      throw std::invalid_argument(entry.path + " is in the image, but not on the machine's disk");
    }
  }
  disk_.forget();
  os::remove_tree(data_);
  os::remove_tree(further_data_);
  create_disk_folders();
  for (const DiskImage::Entry& entry : image.entries) create_from_image(*this, entry);
  for (auto entry = image.entries.rbegin(); entry != image.entries.rend(); ++entry) {
    if (!entry->same_as.empty()) continue;
    const std::string path = real(entry->path);
    const std::uint64_t number = status_at(path).st_ino;
    renew(number, Inode::kLongAgo.tv_sec * os::kSecond);
    inode(number).attributes = entry->attributes;
    inode(number).link = entry->target;
    if (!S_ISLNK(entry->mode) && chmod(path.c_str(), entry->mode & ALLPERMS) != 0) {
      os::fail("cannot set the mode of " + path);
    }
  }
}

}  // namespace seedbed::tracer
