// Adjacency lists in one array, and topological orders that stay close to a preferred order.
//
//   const std::vector<std::uint32_t> order = topological_order(arcs, ranks);
//   if (order.size() < ranks.size()) ...  // There is a cycle.
#pragma once

#include <cstddef>
#include <cstdint>
#include <numeric>
#include <span>
#include <utility>
#include <vector>

namespace seedbed::txn {

struct Arc {
  std::uint32_t from = 0;
  std::uint32_t to = 0;
};

/// Lists of numbers, indexed by group.
class Groups {
 public:
  /// `entry(i)` returns a group and a member for each i < `count`. Members keep that order.
  template <class Entry>
  Groups(std::size_t groups, std::size_t count, const Entry& entry)
      : first_(groups + 2), members_(count) {
    for (std::uint32_t i = 0; i < count; ++i) ++first_[entry(i).first + std::size_t{2}];
    std::partial_sum(first_.begin(), first_.end(), first_.begin());
    for (std::uint32_t i = 0; i < count; ++i) {
      const auto [group, member] = entry(i);
      members_[first_[group + std::size_t{1}]++] = member;
    }
  }

  std::span<const std::uint32_t> operator[](std::size_t group) const {
    return {members_.data() + first_[group], members_.data() + first_[group + 1]};
  }

 private:
  std::vector<std::size_t> first_;
  std::vector<std::uint32_t> members_;
};

/// Sorts the nodes, of which each has a rank. Among those that can be next, the lowest rank comes
/// first. Nodes on or after a cycle are omitted.
std::vector<std::uint32_t> topological_order(std::span<const Arc> arcs,
                                             std::span<const std::uint64_t> ranks);

/// Returns each node's position in `order`, which contains all nodes.
std::vector<std::uint32_t> places_in(std::span<const std::uint32_t> order);

}  // namespace seedbed::txn
