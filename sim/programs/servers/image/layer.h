// Applies a layer of an image to a folder, as the OCI image specification defines it. The layer is
// not trusted: whatever its names and links are, nothing outside the folder is written or removed.
// Devices, named pipes, owners and setuid bits are dropped.
#pragma once

#include <cstdint>
#include <string>

namespace seedbed::servers {

/// What may still be written. All layers of an image share it.
struct UnpackBudget {
  static constexpr std::uint64_t kMostBytes = std::uint64_t{16} << 30, kMostEntries = 1'000'000;
  std::uint64_t bytes = kMostBytes;
  std::uint64_t entries = kMostEntries;
};

/// Throws ImageError if the archive is damaged or exceeds the budget.
void apply_layer(const std::string& archive, const std::string& root, UnpackBudget& budget);

}  // namespace seedbed::servers
