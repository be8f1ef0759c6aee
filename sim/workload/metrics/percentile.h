// Percentiles by the nearest-rank method: the result is the smallest value that the given fraction
// of all values does not exceed. Nothing is interpolated, so every machine gets the same result.
//
//   percentile(latencies, permille(990))
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/base/rng.h"
#include "sim/base/time.h"

namespace seedbed::metrics {

constexpr Probability permille(std::uint32_t n) { return {n * (Probability::kOne / 1000)}; }

inline constexpr Probability kMedian = permille(500);

/// Returns the index of a percentile among `count` sorted values. A fraction of 0 is the minimum.
inline std::size_t percentile_index(std::size_t count, Probability fraction) {
  SEEDBED_ASSERT(count > 0, "a percentile requires at least one value");
  const Uint128 rank = (Uint128{count} * fraction.ppb + Probability::kOne - 1) / Probability::kOne;
  return std::max<std::size_t>(static_cast<std::size_t>(rank), 1) - 1;
}

template <class T>
T percentile_of_sorted(const std::vector<T>& sorted, Probability fraction) {
  return sorted[percentile_index(sorted.size(), fraction)];
}

/// Takes linear time, and reorders `values`.
template <class T>
T percentile(std::vector<T>& values, Probability fraction) {
  const auto index = static_cast<std::ptrdiff_t>(percentile_index(values.size(), fraction));
  std::nth_element(values.begin(), values.begin() + index, values.end());
  return *(values.begin() + index);
}

inline Duration mean(const std::vector<Duration>& times) {
  SEEDBED_ASSERT(!times.empty(), "a mean requires at least one value");
  Int128 sum = 0;
  for (const Duration time : times) sum += time.count();
  return Duration(static_cast<std::int64_t>(sum / std::ssize(times)));
}

}  // namespace seedbed::metrics
