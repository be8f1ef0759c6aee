// Decodes a node's segments, and carries out the faults on single requests. Each strikes at the
// callee: when the request arrives, or when its response leaves.
#include <fmt/format.h>

#include <algorithm>

#include "sim/servers/node/host.h"
#include "sim/servers/node/server_journal.h"

namespace seedbed::servers {

namespace {

using traffic::RequestFault;

std::string service_name(const Cluster& cluster, NodeId node) {
  const std::string& name = cluster.service_of(node).name;
  return name.empty() ? cluster.name_of(node) : name;
}

/// Returns the first armed fault that matches one of these exchanges, and disarms it.
const RequestFault* take_fault(traffic::Traffic& traffic,
                               const std::vector<traffic::Exchange*>& exchanges, bool is_reply) {
  for (RequestFault& fault : traffic.faults) {
    if (!fault.is_armed || is_reply != (fault.kind >= RequestFault::Kind::kLoseReply)) continue;
    for (traffic::Exchange* const exchange : exchanges) {
      if (std::ranges::count(fault.callees, exchange->callee) == 0 ||
          !traffic::matches_route(fault.pattern, exchange->route))
        continue;
      fault.is_armed = false, fault.has_struck = true;
      exchange->fault = fault.record;
      return &fault;
    }
  }
  return nullptr;
}

}  // namespace

bool Host::lets_pass(Context& ctx, const ip::Segment& segment, Address peer, bool is_outgoing) {
  using Kind = ip::Segment::Kind;
  if (!ip::is_numbered(segment) && segment.kind != Kind::kReset) return true;
  ServerJournal& journal = server_journal(ctx);
  traffic::Traffic& traffic = journal.own_traffic();
  traffic.declared_routes = parameters_.routes.words();
  const std::vector<traffic::Exchange*> exchanges =
      is_outgoing ? traffic.on_departure(segment, ctx.self(), peer.node, ctx.true_now())
                  : traffic.on_arrival(segment, ctx.true_now());
  if (is_outgoing && segment.from_opener && cluster_.watches_points) {
    for (const traffic::Exchange* exchange : traffic.take_sent_requests(segment.connection)) {
      if (!exchange->is_point) continue;
      ctx.after({}, programs::Reached{
                        {fmt::format("request {} to {}{}", exchange->route,
                                     service_name(cluster_, peer.node), exchange->circumstance)}});
    }
  }
  const bool is_callee = is_outgoing != segment.from_opener;
  if (exchanges.empty() || !is_callee || journal.phases.phase > detail::Phase::kFaults) return true;
  const RequestFault* const fault = take_fault(traffic, exchanges, is_outgoing);
  if (fault == nullptr) return true;
  journal.request_struck_at = ctx.true_now();
  if (fault->kind == RequestFault::Kind::kDelayReply) {
    connections_.silence(segment.connection, fault->record);
    ctx.after(fault->delay, detail::EndOfDrop{fault->record});
    return false;
  }
  const std::optional<ip::Segment> reset = connections_.reset(segment.connection);
  if (!reset) return false;
  ctx.after({}, *reset);
  if (fault->kind != RequestFault::Kind::kFailRequest) {
    ip::Segment for_caller = ip::response_to(*reset, Kind::kReset);
    for_caller.number = 0;
    return ctx.send_unsynced(peer, std::move(for_caller)), false;
  }
  ip::Segment error = traffic.error_response(segment, ctx.true_now());
  ctx.send_unsynced(peer, error);
  error.kind = Kind::kClose, error.bytes.clear(), ++error.number;
  return ctx.send_unsynced(peer, std::move(error)), false;
}

}  // namespace seedbed::servers
