#include "sim/run/curve.h"

#include <algorithm>

#include "sim/workload/metrics/outcome.h"

namespace seedbed {

Curve answered_over_time(const std::vector<Operation>& operations, Duration duration) {
  Curve curve;
  curve.slice = Duration(
      std::max<std::int64_t>(duration.count() / static_cast<std::int64_t>(Curve::kSlices), 1));
  const auto count = [&](auto& slices, Time at) {
    const auto slice = static_cast<std::uint64_t>(at.count() / curve.slice.count());
    if (slice < slices.size()) ++slices[slice];
  };
  for (const Operation& op : operations) {
    count(curve.asked, op.invoked_at);
    if (metrics::succeeded(op)) count(curve.answered, op.returned_at);
  }
  return curve;
}

}  // namespace seedbed
