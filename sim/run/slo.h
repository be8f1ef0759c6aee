// A scenario's service level objectives: `slo: { success_rate: 99%, p99: 300ms, recovery: 40s }`.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>

namespace seedbed {

inline constexpr std::string_view kSloCheck = "slo";

/// Times are in nanoseconds. Fractions, ratios and rates per second are in billionths.
struct Objective {
  enum class Metric : std::uint8_t {
    kSuccessRate,
    kThroughput,
    kP50,
    kP99,
    kOutage,
    kRecovery,
    kAmplification
  };
  /// The recovery time of a service that did not recover.
  static constexpr std::int64_t kNotReached = std::numeric_limits<std::int64_t>::max();

  Metric metric = Metric::kSuccessRate;
  std::int64_t target = 0;
  std::string route = {};  // If it is set, the requests of this route replace the operations.

  /// Returns its key under `slo:`.
  std::string_view name() const;
  bool is_minimum() const { return metric <= Metric::kThroughput; }
  bool is_met_by(std::int64_t value) const {
    return is_minimum() ? value >= target : value <= target;
  }
  /// Rounds towards the worse value, so that a miss never looks like the target.
  std::string text_of(std::int64_t value) const;
  std::string target_text() const;
};

}  // namespace seedbed
