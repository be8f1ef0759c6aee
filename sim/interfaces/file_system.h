// The file systems whose crash states Seedbed knows. sim/programs/tracer/crash_states/rules.h has
// their rules.
#pragma once

#include <cstdint>

namespace seedbed::detail {

enum class FileSystem : std::uint8_t { kGeneric, kExt4, kXfs, kBtrfs, kPosix };

}  // namespace seedbed::detail
