// The entries of a folder, as a program reads them.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace seedbed::os {

struct Listed {
  std::string name;
  unsigned char type = 0;  // Such as DT_DIR.
  std::uint64_t inode = 0;
  /// It grows along a listing, and stays the same while other entries come and go.
  std::int64_t position = 0;
};
using Listing = std::vector<Listed>;

}  // namespace seedbed::os
