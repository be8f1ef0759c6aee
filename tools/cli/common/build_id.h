// Identifies this build. cmake/build_id.cmake generates the definition.
#pragma once

#include <cstdint>

namespace seedbed::cli {

struct BuildId {
  /// The version with the time and hash of the commit, such as 0.1.0+202612280644.g678d3604. It
  /// ends in ".modified" if the sources differ from that commit. Without git, it has no suffix.
  const char* version;
  /// A hash of the sources. Programs with the same hash give the same results.
  std::uint64_t sources;
};

BuildId build_id();

}  // namespace seedbed::cli
