// Identifies this build. cmake/build_id.cmake generates the definition.
#pragma once

#include <cstdint>

namespace seedbed::cli {

struct BuildId {
  /// The version with the time and hash of the commit, such as 0.6.0+202612300644.g0123abcd. It
  /// ends in ".modified" if the sources differ from that commit. Without git, it has no suffix.
  const char* version;
  /// A hash of the sources. Programs with the same hash give the same results.
  std::uint64_t sources;
  /// The commit, for generated projects to fetch. Without git, it is the version's tag.
  const char* revision;
};

BuildId build_id();

}  // namespace seedbed::cli
