#include "sim/run/adversary/walk_choices.h"

namespace seedbed::adversary {

WalkWeights draw_walk_weights(Random& random) {
  return {.keeps_side = random.among({10U, 30U, 50U}),
          .sleeps_outside = random.among({50U, 80U, 100U, 100U}),
          .is_lazy_inside = random.among({0U, 30U, 70U}),
          .restarts = random.among({0U, 10U, 30U, 60U}),
          .damages = random.among({0U, 0U, 0U, 0U, 15U}),
          .acts = random.among({0U, 0U, 20U, 60U}),
          .filters = random.among({0U, 10U, 40U}),
          .delivers_late = random.among({10U, 40U, 80U}),
          .floods = random.among({10U, 30U, 100U}),
          .cuts_short = random.among({10U, 30U, 60U}),
          .loses_quorum = random.among({0U, 20U, 60U}),
          .probes = random.among({20U, 60U, 100U})};
}

Nodes next_side(const Nodes& members, NodeId leader, std::uint32_t too_small, Random& random) {
  const std::size_t majority = members.size() / 2 + 1;
  // The protocol's quorums may be larger than a majority.
  std::size_t size =
      std::min(majority + (random.below(too_small + 3) >= 3 ? 1 : 0), members.size());
  Nodes side, others = members;
  const std::uint64_t shape = random.below(100);
  if (shape < 10) {
    size = members.size();
  } else if (shape < 50 && size < members.size()) {
    erase(others, leader);
  } else if (shape < 70 && leader) {
    erase(others, leader);
    side = {leader};
    size = majority - 1;
  }
  random.shuffle(others);
  for (; side.size() < size; others.pop_back()) side.push_back(others.back());
  return side;
}

Nodes minority_with(NodeId leader, const Nodes& members, Random& random) {
  Nodes side = except(members, {leader});
  random.shuffle(side);
  side.resize(std::max<std::size_t>((side.size() + 1) / 2, 1) - 1);
  side.push_back(leader);
  return side;
}

SmallVector<Nodes, 4> groups_around(const Nodes& side, const Nodes& outside, bool isolates_each) {
  SmallVector<Nodes, 4> groups = {side};
  for (const NodeId n : outside) {
    if (isolates_each || groups.size() == 1) groups.emplace_back();
    groups.back().push_back(n);
  }
  return groups;
}

}  // namespace seedbed::adversary
