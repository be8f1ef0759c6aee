// Guesses which write a read saw, when several wrote its value and the read may be stale.
//
// The guess suits systems with one log, of which each process sees an ever longer prefix. A write
// is placed at the time when it was first known to have happened. A read saw the earliest write
// that is still current at the latest place that its process has seen.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sim/check/orders/orders.h"

namespace seedbed::orders {

class StaleReads {
 public:
  /// `from` has the writer that each operation read from, where that is certain, and else kNone.
  StaleReads(const History& history, std::span<const std::uint32_t> from);

  /// Returns one of the candidates, which are writes or kInitially. Reads must come in order.
  std::uint32_t match(std::uint32_t read, std::span<const std::uint32_t> candidates);

 private:
  std::uint64_t place_of(std::uint32_t write) const;
  void see(std::uint32_t process, std::uint32_t write);

  const History& history_;
  std::vector<std::uint32_t> from_;
  std::vector<std::uint64_t> places_;                // By operation.
  std::vector<std::vector<std::uint64_t>> of_keys_;  // The places of each key's writes, sorted.
  std::vector<std::uint64_t> seen_;                  // By process.
  std::uint32_t next_ = 0;                           // The first operation that is not in `seen_`.
};

}  // namespace seedbed::orders
