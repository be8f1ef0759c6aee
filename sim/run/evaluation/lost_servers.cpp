#include "sim/run/evaluation/lost_servers.h"

#include <algorithm>

namespace seedbed::detail {

bool is_counted_member(const Run& run, const verdict::Disturbances& record, NodeId server) {
  return !record.removed_servers.contains(server) &&
         (server.value <= run.world().initial_servers() || record.added_servers.contains(server));
}

LostServers lost_servers(const Run& run, const verdict::Disturbances& record,
                         std::span<const NodeId> victims) {
  std::set<NodeId> harmed = record.persistent.impaired;
  harmed.insert(victims.begin(), victims.end());
  for (const verdict::Disturbance& fault : record.faults) {
    for (const NodeId n : fault.nodes) {
      if (record.has_lost(fault, n)) harmed.insert(n);
    }
  }
  const World& world = run.world();
  LostServers lost;
  std::size_t healthy = 0, removed = 0;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    const bool is_member = is_counted_member(run, record, n);
    if (is_member && harmed.contains(n)) lost.members.insert(n);
    else if (is_member && !world.membership().excludes(n)) ++healthy;
    else if (harmed.contains(n) && record.removed_servers.contains(n)) ++removed;
  }
  const std::size_t size = healthy + lost.members.size();
  lost.vacancies = world.initial_servers() - std::min<std::size_t>(size, world.initial_servers());
  lost.unreplaced = std::min(removed, lost.vacancies);
  return lost;
}

}  // namespace seedbed::detail
