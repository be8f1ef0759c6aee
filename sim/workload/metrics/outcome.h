// The outcome of an operation as its client experienced it. `Completion` only says whether an
// operation took effect, so it does not tell a correct "no" from a service that was down.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "sim/base/time.h"
#include "sim/world/history.h"

namespace seedbed::metrics {

enum class Outcome : std::uint8_t {
  kSucceeded,    // It took effect.
  kRejected,     // The service processed it and said no: a compare-and-set mismatch, an abort.
  kUnavailable,  // It had no effect, because the service refused it or did not respond.
  kUnknown,      // It may or may not have taken effect.
};

constexpr std::string_view name_of(Outcome outcome) {
  constexpr std::string_view kNames[] = {"succeeded", "rejected", "unavailable", "unknown"};
  return kNames[static_cast<std::uint8_t>(outcome)];
}

/// Returns whether "no" is a possible result. Of the key-value commands, only compare-and-set has
/// it.
inline bool can_be_rejected(const Operation& op) {
  return !op.asked.empty() || op.command.function == kv::Function::kCas;
}

Outcome outcome_of(const Operation& op);

inline bool succeeded(const Operation& op) { return op.completion == Completion::kOk; }

/// Returns whether the service did its job: the operation succeeded or was rejected. Only the
/// other two outcomes are failures.
inline bool is_served(const Operation& op) {
  return succeeded(op) || outcome_of(op) == Outcome::kRejected;
}

/// Requires an operation that has returned.
inline Duration latency_of(const Operation& op) { return op.returned_at - op.invoked_at; }

struct OutcomeCounts {
  std::uint64_t succeeded = 0, rejected = 0, unavailable = 0, unknown = 0;
  bool operator==(const OutcomeCounts&) const = default;
};

OutcomeCounts count_outcomes(std::span<const Operation> operations);

}  // namespace seedbed::metrics
