#include "sim/explore/exhaust/symmetry.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace seedbed::exhaustive {

Symmetry Symmetry::of(const Run& run) {
  Symmetry symmetry(run.world().nodes());
  const std::uint64_t original = Probe(run, symmetry.unchanged()).whole();
  for (NodeId n{1}; n.value <= run.world().initial_servers(); ++n.value) {
    const auto group = std::ranges::find_if(symmetry.groups_, [&](const auto& servers) {
      Renaming swapped = symmetry.unchanged();
      std::swap(swapped[n.value], swapped[servers.front().value]);
      return Probe(run, swapped).whole() == original;
    });
    if (group == symmetry.groups_.end()) {
      symmetry.groups_.push_back({n});
    } else {
      group->push_back(n);
      if (symmetry.count() > kMostRenamings) group->pop_back();
    }
  }
  symmetry.exclude(kNobody);  // This drops the groups of one.
  return symmetry;
}

void Symmetry::exclude(NodeId server) {
  for (std::vector<NodeId>& group : groups_) std::erase(group, server);
  std::erase_if(groups_, [](const auto& group) { return group.size() < 2; });
}

std::vector<Renaming> Symmetry::renamings() const {
  std::vector<Renaming> all = {unchanged()};
  for (const std::vector<NodeId>& group : groups_) {
    const std::size_t before = all.size();
    for (std::vector<NodeId> order = group; std::next_permutation(order.begin(), order.end());) {
      for (std::size_t i = 0; i < before; ++i) {
        Renaming names = all[i];
        for (std::size_t k = 0; k < group.size(); ++k) names[group[k].value] = order[k].value;
        all.push_back(std::move(names));
      }
    }
  }
  return all;
}

Renaming Symmetry::unchanged() const {
  Renaming names(nodes_ + 1);
  std::iota(names.begin(), names.end(), 0U);
  return names;
}

std::uint64_t Symmetry::count() const {
  std::uint64_t product = 1;
  for (const std::vector<NodeId>& group : groups_) {
    for (std::size_t k = 2; k <= group.size(); ++k) product *= k;
  }
  return product;
}

}  // namespace seedbed::exhaustive
