#include "sim/explore/swarm_size.h"

#include <algorithm>

#include "sim/explore/runtime_search.h"
#include "sim/explore/swarm_episode.h"

namespace seedbed::detail {

static bool names_nodes(const Fault& fault) {
  const auto names = [](const Link& link) {
    return !link.from.nodes.empty() || !link.to.nodes.empty();
  };
  return !fault.who.nodes.empty() || !fault.who.parts.empty() || !fault.partition.sides.empty() ||
         !fault.on.who.nodes.empty() || names(fault.link) ||
         (fault.on.link && names(*fault.on.link)) || !fault.partition.groups.empty();
}

bool may_resize(const Scenario& scenario) {
  const NetworkConfig& network = scenario.world.network;
  const auto is_specific = [](const ChaosEntry& entry) {
    return entry.one_of.empty() || std::ranges::any_of(entry.one_of, names_nodes);
  };
  const Range<std::uint32_t> sizes = runtime_search(scenario).sizes(scenario);
  // A smaller cluster need not survive as many losses.
  if (sizes.min == sizes.max || scenario.placement || scenario.promise.survives > 0U) return false;
  return std::ranges::none_of(scenario.chaos, is_specific) && network.links.empty() &&
         network.decisions == nullptr && network.topology.kind == TopologyKind::kComplete &&
         !(scenario.workload && scenario.workload->calls.services);
}

std::uint32_t draw_nodes(const Protocol& protocol, bool is_episode, Rng rng) {
  constexpr std::uint32_t kSizes[] = {1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 5, 6, 7};
  const std::uint32_t most = protocol.max_nodes == 0 ? ~0U : protocol.max_nodes;
  const std::uint32_t size =
      is_episode ? draw_episode_nodes(protocol, rng) : kSizes[rng.below(std::size(kSizes))];
  const std::uint32_t least =
      protocol.expects_traitors() ? std::max(protocol.min_nodes, 4U) : protocol.min_nodes;
  return std::min(size < least ? least + static_cast<std::uint32_t>(rng.below(3)) : size, most);
}

}  // namespace seedbed::detail
