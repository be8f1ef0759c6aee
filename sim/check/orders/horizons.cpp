#include "sim/check/orders/horizons.h"

#include <algorithm>

#include "sim/base/assert.h"
#include "sim/check/orders/before.h"
#include "sim/check/transactions/topological.h"

namespace seedbed::orders {

Horizons::Horizons(const Instance& instance)
    : places_(instance.nodes.size()), first_(instance.processes) {
  const Sorted sorted = sort_instance(instance, {});
  if (!sorted.cycle.empty()) return;  // Without an order, everything matters.
  places_ = txn::places_in(sorted.order);
  std::vector<std::uint32_t> next_write(places_.size(), kNone), first_write(instance.keys, kNone);
  for (std::size_t place = places_.size(); place-- > 0;) {
    const std::uint32_t v = sorted.order[place];
    if (!instance.nodes[v].writes) continue;
    next_write[v] = std::exchange(first_write[instance.nodes[v].key], places_[v]);
  }
  for (std::uint32_t p = 0; p < instance.processes; ++p) {
    first_[p] = kNone;
    for (const std::uint32_t r : instance.order[p]) {
      const Node& read = instance.nodes[r];
      if (read.from == kNone) continue;
      const bool is_initial = read.from == kInitially;
      SEEDBED_ASSERT(is_initial || places_[read.from] < places_[r], "a read precedes its write");
      const std::uint32_t next = is_initial ? first_write[read.key] : next_write[read.from];
      if (next > places_[instance.order[p].back()]) continue;
      first_[p] = std::min(first_[p], is_initial ? next : places_[read.from]);
    }
  }
}

}  // namespace seedbed::orders
