// Decodes a node's segments, and carries out the faults on single requests. Each strikes at the
// callee: when the request arrives, or when its response leaves.
#include <fmt/format.h>

#include <algorithm>

#include "sim/programs/servers/node/host.h"
#include "sim/programs/servers/node/server_journal.h"
#include "sim/programs/servers/traffic/forgery.h"

namespace seedbed::servers {

namespace {

using traffic::RequestFault;

std::string service_name(const Cluster& cluster, NodeId node) {
  const std::string& name = cluster.service_of(node).name;
  return name.empty() ? cluster.name_of(node) : name;
}

bool applies_to(const RequestFault& fault, const traffic::Exchange& exchange) {
  return !fault.is_of_client() && std::ranges::count(fault.callees, exchange.callee) > 0 &&
         (fault.status.empty() || traffic::can_have_error(exchange, fault.status)) &&
         traffic::matches_route(fault.pattern, exchange.route);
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
  if (auto& interleaver = journal.races.interleaver; interleaver && !is_outgoing) {
    if (interleaver->holds(traffic, {ctx.self(), segment}, exchanges, ctx.true_now())) return false;
    if (const auto order = interleaver->take_order_for_gate()) ProgramNode(ctx)->deliver(*order);
  }
  const bool is_callee = is_outgoing != segment.from_opener;
  if (exchanges.empty() || !is_callee || journal.phases.phase > Phase::kFaults) return true;
  for (RequestFault& fault : traffic.faults) {
    if (fault.left == 0 || fault.is_on_reply() != is_outgoing) continue;
    for (std::size_t i = 0; i < exchanges.size(); ++i) {
      if (!applies_to(fault, *exchanges[i]) || !strike(ctx, fault, segment, peer, exchanges, i))
        continue;
      --fault.left, ++fault.strikes;
      journal.request_struck_at = fault.struck_at = ctx.true_now();
      exchanges[i]->fault = fault.record;
      return false;
    }
  }
  return true;
}

bool Host::strike(Context& ctx, const RequestFault& fault, const ip::Segment& segment, Address peer,
                  std::span<traffic::Exchange* const> exchanges, std::size_t index) {
  traffic::Exchange& exchange = *exchanges[index];
  if (fault.kind == RequestFault::Kind::kDelayReply) {
    connections_.silence(segment.connection, fault.record);
    ctx.after(fault.delay, EndOfDrop{fault.record});
  } else if (fault.status.empty() ||
             traffic::protocol_of_error(fault.status) == traffic::HttpDecoder::kName) {
    break_connection(ctx, fault, segment, peer, exchange);
  } else {
    auto bytes =
        exchange.protocol == traffic::MysqlDecoder::kName
            ? server_journal(ctx).own_traffic().failing_statement(segment, exchange, fault.status)
            : traffic::with_failing_request(segment.bytes, index, exchanges.size(), exchange,
                                            fault.status);
    if (!bytes) return false;
    ip::Segment forged = segment;
    forged.bytes = std::move(*bytes);
    ctx.after({}, std::move(forged));
  }
  return true;
}

void Host::break_connection(Context& ctx, const RequestFault& fault, const ip::Segment& segment,
                            Address peer, traffic::Exchange& exchange) {
  using enum RequestFault::Kind;
  const std::optional<ip::Segment> reset = connections_.reset(segment.connection);
  if (reset) ctx.after({}, *reset);
  if (fault.kind == kHangRequest || fault.kind == kTruncateReply)
    connections_.take_over(segment.connection);
  else if (!reset) return;
  if (fault.kind == kHangRequest) return acknowledge(ctx, segment, peer);
  if (fault.kind == kLoseRequest || fault.kind == kLoseReply) {
    ip::Segment for_caller = ip::response_to(*reset, ip::Segment::Kind::kReset);
    for_caller.number = 0;
    return ctx.send_unsynced(peer, std::move(for_caller));
  }
  ip::Segment last = segment;
  if (fault.kind == kTruncateReply) {
    last.bytes = traffic::truncated(segment.bytes, exchange);
    exchange.status = traffic::kBrokenOff, exchange.broken_at = ctx.true_now();
  } else {
    last = server_journal(ctx).own_traffic().error_response(segment, fault, ctx.true_now());
    connections_.set_response(last);
  }
  send_and_close(ctx, std::move(last), peer);
}

void Host::send_and_close(Context& ctx, ip::Segment last, Address peer) {
  SEEDBED_ASSERT(!last.from_opener, "a fault forges only the callee's side of a connection");
  ctx.send_unsynced(peer, last);
  last.kind = ip::Segment::Kind::kClose, last.bytes.clear(), ++last.number;
  last.received = 0;  // If the data is lost, the peer must send its request again.
  ctx.send_unsynced(peer, std::move(last));
}

void Host::acknowledge(Context& ctx, const ip::Segment& segment, Address peer) {
  ip::Segment ack = ip::response_to(segment, ip::Segment::Kind::kAck);
  ack.received = segment.number + (ip::is_numbered(segment) ? 1 : 0);
  ctx.send_unsynced(peer, std::move(ack));
}

}  // namespace seedbed::servers
