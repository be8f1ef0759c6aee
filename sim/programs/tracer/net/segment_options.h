// How a machine divides its TCP streams into segments.
#pragma once

#include <cstdint>

namespace seedbed::tracer {

/// The defaults make fewer segments than Linux does, because each one costs its receiver a turn.
struct SegmentOptions {
  std::uint32_t largest = 16'384;  // In bytes.
  bool merges_writes = true;       // Whether a segment may hold the data of several writes.
};

}  // namespace seedbed::tracer
