// What kind of failure of liveness a violation is.
#pragma once

#include <cstdint>
#include <string_view>

namespace seedbed::detail {

enum class Liveness : std::uint8_t {
  kNone,         // More time would not have helped: the violation is one of safety.
  kUndiagnosed,  // The run could not be continued.
  kStuck,        // It does not recover even on a perfect network at a low load.
  kSlow,         // It recovers, but later than promised.
  kMetastable,   // It recovers only on a perfect network at a low load.
};

/// Returns "" for a violation without a diagnosis.
constexpr std::string_view diagnosis_name(Liveness liveness) {
  if (liveness == Liveness::kStuck) return "stuck";
  if (liveness == Liveness::kSlow) return "slow";
  return liveness == Liveness::kMetastable ? "metastable" : "";
}

}  // namespace seedbed::detail
