// The rule for the entries of MachineOptions::disk.
#pragma once

#include <filesystem>
#include <string>

namespace seedbed::tracer {

/// Returns what was expected, or "" if the folder can be on a machine's disk.
inline std::string disk_folder_problem(const std::string& folder) {
  if (!folder.starts_with('/')) return "expected an absolute path, such as /var/lib/mysql";
  const std::string path = std::filesystem::path("/." + folder + "/").lexically_normal();
  if (path == "/" || path == "/etc/") return "expected a folder other than / and /etc";
  for (const char* reserved :
       {"/proc/", "/sys/", "/dev/", "/scenario/", "/project/", "/.seedbed/"}) {
    if (path.starts_with(reserved)) {
      return "expected a folder outside /proc, /sys, /dev, /scenario and /project";
    }
  }
  return "";
}

}  // namespace seedbed::tracer
