#include "sim/check/transactions/topological.h"

#include <functional>
#include <queue>

#include "sim/base/assert.h"

namespace seedbed::txn {

std::vector<std::uint32_t> topological_order(std::span<const Arc> arcs,
                                             std::span<const std::uint64_t> ranks) {
  const Groups successors(ranks.size(), arcs.size(),
                          [&](std::uint32_t i) { return std::pair(arcs[i].from, arcs[i].to); });
  std::vector<std::uint32_t> waits(ranks.size()), order;
  for (const Arc& arc : arcs) ++waits[arc.to];
  using Ranked = std::pair<std::uint64_t, std::uint32_t>;
  std::priority_queue<Ranked, std::vector<Ranked>, std::greater<>> ready;
  for (std::uint32_t n = 0; n < ranks.size(); ++n) {
    if (waits[n] == 0) ready.emplace(ranks[n], n);
  }
  while (!ready.empty()) {
    order.push_back(ready.top().second);
    ready.pop();
    for (const std::uint32_t n : successors[order.back()]) {
      if (--waits[n] == 0) ready.emplace(ranks[n], n);
    }
  }
  return order;
}

std::vector<std::uint32_t> places_in(std::span<const std::uint32_t> order) {
  std::vector<std::uint32_t> places(order.size());
  for (std::uint32_t i = 0; i < order.size(); ++i) {
    SEEDBED_ASSERT(order[i] < order.size(), "an order omits a node below {}", order[i]);
    places[order[i]] = i;
  }
  return places;
}

}  // namespace seedbed::txn
