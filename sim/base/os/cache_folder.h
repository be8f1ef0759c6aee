// Where Seedbed keeps what it can compute or fetch again.
#pragma once

#include <unistd.h>

#include <string>

namespace seedbed::os {

/// Seedbed's folder in the caller's cache, which may not exist yet.
inline std::string cache_folder() {
  std::string home;
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string line = *variable;
    if (line.starts_with("XDG_CACHE_HOME=/")) return line.substr(line.find('/')) + "/seedbed";
    if (line.starts_with("HOME=")) home = line.substr(line.find('=') + 1);
  }
  return home + "/.cache/seedbed";
}

}  // namespace seedbed::os
