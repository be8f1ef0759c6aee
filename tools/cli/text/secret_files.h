// Removes secrets from the files that hold a program's memory or data.
#pragma once

#include <fcntl.h>

#include <filesystem>
#include <string>

#include "sim/base/known_secrets.h"
#include "sim/base/os/descriptor.h"
#include "tools/cli/text/screen.h"

namespace seedbed::cli {

/// Returns whether the file held any. It keeps its length, its holes and its permissions.
inline bool overwrite_secrets_in(const std::string& path) {
  namespace fs = std::filesystem;
  const fs::perms permissions = fs::status(path).permissions();
  fs::permissions(path, fs::perms::owner_read | fs::perms::owner_write);
  const os::Descriptor file = os::open_own(path, O_RDWR);
  bool held_any = false;
  for (const os::Extent extent : os::extents_of(*file)) {
    std::string bytes = os::read_at(*file, extent.from, extent.size());
    if (!detail::holds_secret(bytes)) continue;
    held_any = true;
    detail::overwrite_secrets(bytes);
    os::write_at(*file, extent.from, bytes);
  }
  fs::permissions(path, permissions);
  return held_any;
}

/// The same for a file of data. It tells the user, because a checksum may no longer match.
inline void overwrite_secrets_in_data(const std::string& path) {
  if (overwrite_secrets_in(path))
    print_wrapped(stderr, "note: " + path + " has asterisks in place of a secret\n");
}

}  // namespace seedbed::cli
