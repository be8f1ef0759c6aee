// A checksum of a program's output, by which a replay of its node is compared with the original.
#pragma once

#include <cstdint>
#include <numeric>
#include <string>

#include "sim/programs/tracer/turn_cache.h"

namespace seedbed::tracer {

/// The sum over several turns does not depend on where one ends and the next begins.
inline std::uint64_t output_checksum(const TurnResult& result) {
  const std::string& log = result.error_output;
  return std::accumulate(log.begin(), log.end(), std::uint64_t{result.packets.size()} << 32);
}

}  // namespace seedbed::tracer
