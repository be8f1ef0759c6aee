// The random choices of an adversary.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <utility>

#include "sim/base/rng.h"

namespace seedbed::adversary {

/// The order in which arguments are evaluated is unspecified, so at most one of them may draw.
struct Random : Rng {
  using Rng::Rng;

  bool percent(std::uint32_t p) { return below(100) < p; }
  template <class T>
  T among(std::initializer_list<T> items) {
    return items.begin()[below(items.size())];
  }
  auto among(const auto& items) { return items[below(items.size())]; }
  /// Returns at most `most`. Each of these binary orders of magnitude is equally likely.
  Duration scaled(Duration most, std::uint32_t octaves) {
    const Duration upper = most / (std::int64_t{1} << below(octaves));
    return between({upper / 2, upper});
  }
  void shuffle(auto& items) {
    for (std::size_t i = items.size(); i > 1; --i) std::swap(items[i - 1], items[below(i)]);
  }
};

}  // namespace seedbed::adversary
