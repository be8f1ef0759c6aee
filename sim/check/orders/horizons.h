// Limits the view of each process to the part of a history that can contradict its reads.
//
// Take a topological order of the causal order. A view adds only edges from a write to the write
// that the process read instead. A cycle needs such an edge that leads backward, and its earliest
// node is the target of one. Nothing before the earliest possible target can therefore matter.
//
//   const Horizons horizons(instance);
//   if (horizons.matters(process, node)) visit(node);
#pragma once

#include <cstdint>
#include <vector>

#include "sim/check/orders/instance.h"

namespace seedbed::orders {

class Horizons {
 public:
  explicit Horizons(const Instance& instance);

  /// False for numbers that are not nodes.
  bool matters(std::uint32_t process, std::uint32_t node) const {
    return node < places_.size() && places_[node] >= first_[process];
  }

 private:
  std::vector<std::uint32_t> places_;  // By node: its position in the topological order.
  std::vector<std::uint32_t> first_;   // By process: the first position that matters.
};

}  // namespace seedbed::orders
