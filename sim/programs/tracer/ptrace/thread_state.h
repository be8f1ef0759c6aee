// Tells whether a stopped thread has changed any memory or vector register.
#pragma once

#include <sys/types.h>

#include <cstdint>

namespace seedbed::tracer {

/// Hashes the thread's vector registers, and the writable pages that its process has used. It takes
/// time in proportion to those pages, and omits the regions that `regions_of` finds too large.
std::uint64_t hash_of_data(pid_t thread);

}  // namespace seedbed::tracer
