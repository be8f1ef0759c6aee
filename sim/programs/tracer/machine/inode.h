// What programs see of a file in place of its real status, which differs between runs.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/programs/os/nanoseconds.h"

namespace seedbed::tracer {

struct Inode {
  /// The times of a file that no program has written.
  static constexpr timespec kLongAgo = {1'600'000'000, 0};

  void modify(os::Nanoseconds now) { modified = changed = os::to_timespec(now); }

  std::uint64_t number = 0;
  timespec accessed = kLongAgo, modified = kLongAgo, changed = kLongAgo;
  std::map<std::string, std::string> attributes = {};  // The extended ones.
  std::string link = {};      // What a program has stored in this symbolic link.
  std::uint32_t granted = 0;  // The permissions that the real file has only for the sake of root.
};

}  // namespace seedbed::tracer
