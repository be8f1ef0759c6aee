// The number of the next release. CMakeLists.txt reads it, and cmake/releases.txt lists the others.
#pragma once

namespace seedbed::host {

inline constexpr const char* kVersion = "0.9.0";

}  // namespace seedbed::host
