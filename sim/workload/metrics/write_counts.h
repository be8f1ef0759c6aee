// What became of the writes that the service acknowledged to its clients.
#pragma once

#include <cstdint>

namespace seedbed::metrics {

/// Each acknowledged write is lost, unverified, or known to be present at the end of the run.
struct WriteCounts {
  std::uint64_t acknowledged = 0;
  std::uint64_t lost = 0;        // These are known to be missing at the end.
  std::uint64_t duplicated = 0;  // These are known to have taken effect more than once.
  std::uint64_t unverified = 0;  // The run has no evidence of whether these are present.
  bool operator==(const WriteCounts&) const = default;
};

}  // namespace seedbed::metrics
