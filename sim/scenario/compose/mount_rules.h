// What a service can mount, and where. Both functions return what was expected, or "".
#pragma once

#include <filesystem>
#include <string>

namespace seedbed::detail {

inline std::string mount_source_problem(const std::string& path) {
  const std::string folder = std::filesystem::path(path + "/").lexically_normal();
  for (const char* special : {"/dev/", "/proc/", "/sys/"}) {
    if (folder == "/" || folder.starts_with(special)) {
      return "expected a path other than /, and outside /dev, /proc and /sys";
    }
  }
  return "";
}

inline std::string mount_target_problem(const std::string& path) {
  if (!path.starts_with('/')) return "expected an absolute path as the target";
  const std::string folder = std::filesystem::path(path + "/").lexically_normal();
  for (const char* own :
       {"/.seedbed/", "/etc/hostname/", "/etc/hosts/", "/etc/ld.so.preload/", "/etc/machine-id/",
        "/etc/mtab/", "/etc/nsswitch.conf/", "/etc/resolv.conf/"}) {
    if (folder.starts_with(own)) return "expected another target, since Seedbed provides " + path;
  }
  return mount_source_problem(path);
}

}  // namespace seedbed::detail
