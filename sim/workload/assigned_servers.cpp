#include "sim/workload/assigned_servers.h"

#include <algorithm>

namespace seedbed::detail {

std::vector<NodeId> callable_members(const Context& ctx, const ClientPlan& plan) {
  std::vector<NodeId> members;
  for (NodeId n{1}; n.value <= ctx.most_servers(); ++n.value) {
    if (ctx.has_joined(n) && plan.may_call(n)) members.push_back(n);
  }
  return members;
}

NodeId usual_server(const Context& ctx, const ClientPlan& plan, std::uint32_t client) {
  const bool is_near = plan.config.asks == Asks::kNear && client < plan.config.near.size();
  return plan.server_for(
      client, is_near ? plan.config.near[client] : NodeId{1 + client % ctx.initial_servers()});
}

NodeId assigned_server(const Context& ctx, const ClientPlan& plan, std::uint32_t client,
                       std::uint64_t sequence) {
  constexpr std::uint64_t kOperationsPerVisit = 8;
  const std::uint32_t clients = plan.config.clients;
  SEEDBED_ASSERT(client < clients, "the plan has no client {}", client);
  const std::vector<NodeId> members = callable_members(ctx, plan);
  const NodeId usual = usual_server(ctx, plan, client);
  bool is_as_at_first = true;
  for (NodeId n{1}; n.value <= ctx.most_servers(); ++n.value)
    is_as_at_first &= !plan.may_call(n) || ctx.has_joined(n) == (n.value <= ctx.initial_servers());
  if (members.empty() || is_as_at_first) return usual;
  if (clients < members.size())
    return members[(client + clients * (sequence / kOperationsPerVisit)) % members.size()];

  // The first client of each member stays. The others go to the members without one, then to all.
  std::vector<NodeId> vacant = members;
  std::size_t moved_before = 0;
  for (std::uint32_t other = 0; other < clients; ++other) {
    const bool stays = std::erase(vacant, usual_server(ctx, plan, other)) > 0;
    if (stays && other == client) return usual;
    moved_before += !stays && other < client;
  }
  if (moved_before < vacant.size()) return vacant[moved_before];
  return std::ranges::count(members, usual) > 0 ? usual : members[moved_before % members.size()];
}

}  // namespace seedbed::detail
