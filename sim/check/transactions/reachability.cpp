#include "sim/check/transactions/reachability.h"

#include <algorithm>

namespace seedbed::txn {

bool Reachability::close(std::span<const Arc> arcs, std::span<const std::uint64_t> ranks,
                         std::size_t distance) {
  const std::vector<std::uint32_t> order = topological_order(arcs, ranks);
  if (order.size() < ranks.size()) return false;
  place_ = places_in(order);
  const Groups successors(order.size(), arcs.size(), [&](std::uint32_t i) {
    return std::pair(place_[arcs[i].from], place_[arcs[i].to]);
  });
  const std::size_t all_words = order.size() / 64 + 1;
  words_ = std::min(all_words, distance / 64 + 1);
  bits_.assign(order.size() * words_, 0);
  for (std::size_t p = order.size(); p-- > 0;) {
    std::uint64_t* row = bits_.data() + p * words_;
    const std::size_t end = std::min(words_, all_words - p / 64);
    for (const std::size_t to : successors[p]) {
      const std::size_t shift = to / 64 - p / 64;
      if (shift >= end || (row[shift] >> (to % 64) & 1U) != 0) continue;
      row[shift] |= std::uint64_t{1} << (to % 64);
      const std::uint64_t* theirs = bits_.data() + to * words_;
      for (std::size_t w = shift; w < end; ++w) row[w] |= theirs[w - shift];
      work_ += end - shift;
    }
  }
  return true;
}

}  // namespace seedbed::txn
