// Limits a search and tracks its cost, in steps and bytes, so that verdicts do not depend on
// timing.
//
//   Meter meter(budget);
//   while (meter.take()) try_one_more();
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>

namespace seedbed {

struct SearchBudget {
  std::uint64_t steps = 20'000'000;            // Calls of model.step.
  std::size_t bytes = std::size_t{256} << 20;  // For one partition's memo.
  /// Polled every 4096 steps; true ends the search as kUnknown. For tools that bound real time:
  /// nothing else here depends on a clock.
  std::function<bool()> expired;
  /// Called when a failure is certain, before the work of explaining it.
  std::function<void()> failed{};

  void report_failure() const {
    if (failed) failed();
  }
};

/// Tracks the use of one budget across several searches.
class Meter {
 public:
  explicit Meter(const SearchBudget& budget) : budget_(budget), limit_(budget.steps) {}

  std::uint64_t steps() const { return steps_; }
  std::uint64_t left() const { return budget_.steps - steps_; }
  bool spent() const { return expired_ || left() == 0; }
  std::size_t bytes() const { return budget_.bytes; }
  /// Allows at most `share` further steps.
  void allow(std::uint64_t share) { limit_ = steps_ + std::min(share, left()); }
  /// Polls the clock now, for work that is not counted in steps.
  bool is_expired() { return expired_ = expired_ || (budget_.expired && budget_.expired()); }
  /// Consumes one step. Returns false if none is left.
  bool take() {
    if (steps_ >= limit_ || expired_) return false;
    if (steps_ % 4096 == 0 && is_expired()) return false;
    return ++steps_, true;
  }

 private:
  const SearchBudget& budget_;
  std::uint64_t limit_;
  std::uint64_t steps_ = 0;
  bool expired_ = false;
};

}  // namespace seedbed
