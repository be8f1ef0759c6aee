// The random choices of a quorum walk, which models and real servers share.
#pragma once

#include <algorithm>
#include <cstdint>

#include "sim/run/adversary/moves.h"

namespace seedbed::adversary {

/// These percentages hold for a whole walk. Most of them count phases.
struct WalkWeights {
  std::uint32_t keeps_side, sleeps_outside, is_lazy_inside;
  std::uint32_t restarts, damages, acts, filters;
  std::uint32_t delivers_late, floods;
  std::uint32_t cuts_short, loses_quorum, probes;
};
WalkWeights draw_walk_weights(Random& random);

/// Returns the members that may communicate in the next phase, usually a bare majority without the
/// leader. `too_small` counts how often a majority has been too few for the protocol.
Nodes next_side(const Nodes& members, NodeId leader, std::uint32_t too_small, Random& random);
/// Returns the largest minority that contains the leader.
Nodes minority_with(NodeId leader, const Nodes& members, Random& random);
/// Returns the groups of the partition. The servers outside the side form one, or one each.
SmallVector<Nodes, 4> groups_around(const Nodes& side, const Nodes& outside, bool isolates_each);

inline bool includes(const Nodes& nodes, NodeId n) { return std::ranges::count(nodes, n) > 0; }
inline Nodes except(Nodes nodes, const Nodes& others) {
  erase_if(nodes, [&](NodeId n) { return includes(others, n); });
  return nodes;
}

}  // namespace seedbed::adversary
