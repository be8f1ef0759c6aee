// Resolves a path in a tree whose root is not the host's, as the kernel does after chroot. Neither
// ".." nor a symbolic link can leave the tree.
#pragma once

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <string>

namespace seedbed::os {

struct PathEntry {
  bool is_folder = false;
  std::string link = {};  // The target, if it is a symbolic link.
};

inline PathEntry entry_of_real(const std::string& real) {
  struct stat status = {};
  if (lstat(real.c_str(), &status) != 0) return {};
  if (!S_ISLNK(status.st_mode)) return {S_ISDIR(status.st_mode)};
  return {false, std::filesystem::read_symlink(real)};
}

struct ResolvedPath {
  std::string path;  // It is "" for the root. All of its parents are folders.
  std::string rest;  // What follows an entry that is not a folder, or the final slashes.
};

/// `look(path)` returns the PathEntry of a path whose parents are folders. `follows` applies to a
/// link in the last component. The result is empty if the links form a loop.
std::optional<ResolvedPath> resolve_rooted(std::string rest, bool follows, auto look) {
  constexpr int kMostLinks = 40;
  std::string path;
  for (int links = 0; links <= kMostLinks;) {
    const std::size_t from = rest.find_first_not_of('/');
    if (from == rest.npos) return ResolvedPath{path, rest};
    const std::size_t end = std::min(rest.find('/', from), rest.size());
    const std::string step = "/" + rest.substr(from, end - from);
    rest.erase(0, end);
    if (step == "/.." && !path.empty()) path.erase(path.rfind('/'));
    if (step == "/." || step == "/..") continue;
    const PathEntry entry = look(path + step);
    if (!entry.link.empty() && (follows || !rest.empty())) {
      if (entry.link.starts_with('/')) path.clear();
      rest.insert(0, entry.link);
      ++links;
      continue;
    }
    path += step;
    if (!entry.is_folder) return ResolvedPath{path, rest};
  }
  return std::nullopt;
}

/// Returns the real path of an existing entry of the folder `root`.
inline std::optional<std::string> find_rooted(const std::string& root, const std::string& path,
                                              bool follows = true) {
  const auto found =
      resolve_rooted(path, follows, [&](const std::string& p) { return entry_of_real(root + p); });
  if (!found || found->rest.find_first_not_of('/') != std::string::npos) return std::nullopt;
  struct stat status = {};
  const std::string real = root + found->path;
  return lstat(real.c_str(), &status) == 0 ? std::optional(real) : std::nullopt;
}

}  // namespace seedbed::os
