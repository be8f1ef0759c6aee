// Spreads the clients over the present members of a cluster.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/workload/plan.h"
#include "sim/world/context.h"

namespace seedbed::detail {

/// Returns the members that the clients may call, in order.
std::vector<NodeId> callable_members(const Context& ctx, const ClientPlan& plan);
/// Returns the server that a client calls while the cluster has its initial members.
NodeId usual_server(const Context& ctx, const ClientPlan& plan, std::uint32_t client);
/// Returns the server for this operation of a client. Clients stay with their usual servers if
/// they can, but every member gets one. If there are too few for that, they visit each in turn.
NodeId assigned_server(const Context& ctx, const ClientPlan& plan, std::uint32_t client,
                       std::uint64_t sequence);

}  // namespace seedbed::detail
