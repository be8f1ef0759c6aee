// A timestamp oracle, after TiDB's Placement Driver: timestamps are unique, rise in the order of
// the calls, and may have gaps. They have no physical part.
#pragma once

#include <cstdint>
#include <utility>
#include <variant>

namespace seedbed::stock {

struct TimestampOracle {
  using Timestamp = std::uint64_t;

  /// Returns the first of `count` consecutive timestamps.
  struct Allocate {
    std::uint64_t count = 1;
  };
  using Operation = std::variant<Allocate>;

  Timestamp next = 1;

  Timestamp apply(const Allocate& allocate) { return std::exchange(next, next + allocate.count); }
};

}  // namespace seedbed::stock
