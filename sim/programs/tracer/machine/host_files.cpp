#include "sim/programs/tracer/machine/host_files.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/os/descriptor.h"
#include "sim/base/os/errors.h"

namespace seedbed::tracer {

bool HostFiles::is_allowed(const std::string& path) const {
  return std::ranges::any_of(
      allowed_, [&](const std::string& top) { return top == "/" || is_below(path, top); });
}

/// Creating or replacing an allowed path changes the folder above it.
std::vector<std::string> HostFiles::changeable_folders() const {
  std::vector<std::string> folders = {root_, shared_};
  for (std::filesystem::path path : allowed_) {
    do path = path.parent_path();
    while (path.has_relative_path() && access(path.c_str(), F_OK) != 0);
    folders.push_back(path);
  }
  return folders;
}

bool HostFiles::is_foreign(const std::string& path) const {
  if (!path.starts_with('/') || is_below(path, root_) || is_below(path, "/proc")) return false;
  return (shared_.empty() || !is_below(path, shared_)) && !is_allowed(path);
}

bool HostFiles::leads_to_allowed(const std::string& folder) const {
  return std::ranges::any_of(allowed_, [&](const auto& path) { return is_below(path, folder); });
}

bool HostFiles::is_protected(const std::string& path) const {
  struct stat status = {};
  return is_foreign(path) && lstat(path.c_str(), &status) == 0;
}

std::string HostFiles::make_private(const std::string& path, bool with_contents) {
  if (!copy_of(path)) {
    std::filesystem::create_directories(std::filesystem::path(copies_ + path).parent_path());
    copy_tree(path, with_contents);
    private_.insert(path);
  }
  return copies_ + path;
}

void HostFiles::copy_tree(const std::string& path, bool with_contents) {
  namespace fs = std::filesystem;
  constexpr std::uint64_t kMostCopiedBytes = std::uint64_t{1} << 30;
  struct stat status = {};
  if (private_.contains(path) || lstat(path.c_str(), &status) != 0) return;
  const std::string copy = copies_ + path;
  if (S_ISDIR(status.st_mode)) {
    fs::create_directories(copy);
    std::error_code unreadable;
    const std::set<fs::path> entries(fs::directory_iterator(path, unreadable), {});
    for (const fs::path& entry : entries) copy_tree(entry, with_contents);
  } else if (S_ISLNK(status.st_mode)) {
    fs::copy_symlink(path, copy);
  } else if (with_contents && S_ISREG(status.st_mode)) {
    copied_bytes_ += static_cast<std::uint64_t>(status.st_size);
    std::error_code failed;
    if (copied_bytes_ > kMostCopiedBytes || !fs::copy_file(path, copy, failed)) {
      throw os::NotSimulated("tried to change " + path + ", which its node cannot copy: " +
                             (failed ? failed.message() : "the copies would exceed 1 GiB"));
    }
  } else if (mknod(copy.c_str(), S_IFREG, 0) != 0) {
    os::fail("cannot create " + copy);
  }
  if (!S_ISLNK(status.st_mode)) chmod(copy.c_str(), status.st_mode & ACCESSPERMS);
  if (lstat(copy.c_str(), &status) == 0) on_copy_(status.st_ino);
}

std::optional<std::string> HostFiles::copy_of(const std::string& path) const {
  for (std::size_t end = 0; end != std::string::npos && has_private_paths();) {
    end = path.find('/', end + 1);
    if (private_.contains(path.substr(0, end))) return copies_ + path;
  }
  return std::nullopt;
}

std::vector<std::string> HostFiles::private_names_in(const std::string& folder) const {
  const std::string prefix = folder == "/" ? folder : folder + "/";
  std::vector<std::string> names;
  for (auto at = private_.lower_bound(prefix); at != private_.end() && at->starts_with(prefix);
       ++at) {
    if (at->find('/', prefix.size()) == at->npos) names.push_back(at->substr(prefix.size()));
  }
  return names;
}

}  // namespace seedbed::tracer
