// While an ExaminedFiles exists, it learns each path of the host that the programs of its thread
// use. Whatever they have computed stays valid for as long as none of these changes.
#pragma once

#include <sys/stat.h>

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sim/base/hash.h"

namespace seedbed::os {

/// It changes if the file or its link is created, replaced or written, or if a folder's entries do.
inline std::uint64_t version_of_file(const std::string& path) {
  const auto hash = [](auto... n) { return hash_of(static_cast<std::uint64_t>(n)...); };
  struct stat file = {}, link = {};
  stat(path.c_str(), &file);
  lstat(path.c_str(), &link);
  return hash(file.st_ino, file.st_mode, file.st_size, file.st_ctim.tv_sec, file.st_ctim.tv_nsec,
              link.st_ino, link.st_ctim.tv_sec, link.st_ctim.tv_nsec);
}

class ExaminedFiles {
 public:
  ExaminedFiles() : outer_(std::exchange(current(), this)) {}
  ExaminedFiles(const ExaminedFiles&) = delete;
  ExaminedFiles& operator=(const ExaminedFiles&) = delete;
  ~ExaminedFiles() { current() = outer_; }

  /// Returns null if the thread has none.
  static ExaminedFiles* of_this_thread() { return current(); }
  /// Call it before the program reads the file.
  void add(const std::string& path) {
    if (!path.starts_with('/') || path.starts_with("/proc/") || path.starts_with("/dev/")) return;
    if (!versions.contains(path)) versions[path] = version_of_file(path);
  }

  std::map<std::string, std::uint64_t> versions;

 private:
  static ExaminedFiles*& current() {
    thread_local ExaminedFiles* files = nullptr;
    return files;
  }

  ExaminedFiles* outer_;
};

}  // namespace seedbed::os
