// Lets `tools/test --soak` repeat a seeded test with other seeds.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <string>

namespace seedbed::testing {

/// Returns the test's own seed, unless SEEDBED_SOAK_SEED is set. Own seeds must be below 100, so
/// that no two repetitions share a seed.
inline std::uint64_t soak_seed(std::uint64_t own) {
  const char* const given = std::getenv("SEEDBED_SOAK_SEED");
  return given == nullptr ? own : std::stoull(given) * 100 + own;
}

}  // namespace seedbed::testing
