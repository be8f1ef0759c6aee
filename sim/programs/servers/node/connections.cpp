#include "sim/programs/servers/node/connections.h"

#include <algorithm>

namespace seedbed::servers {

Connections::Action Connections::filter(const ip::Segment& segment, NodeId peer, bool is_outgoing) {
  using Kind = ip::Segment::Kind;
  const bool needs_response = ip::is_numbered(segment) || segment.kind == Kind::kProbe;
  if (taken_over_.contains(segment.connection) && (is_outgoing || segment.kind != Kind::kReset))
    return needs_response && !is_outgoing ? Action::kAcknowledge : Action::kDiscard;
  if (const auto forged = responses_.find(segment.connection); forged != responses_.end()) {
    if (needs_response && !is_outgoing && segment.received <= forged->second.number)
      return Action::kRepeatResponse;
  }
  if (segment.kind == Kind::kAccept) {
    ip::Segment reset = ip::response_to(segment, Kind::kReset);
    if (!is_outgoing) reset = ip::response_to(reset, Kind::kReset);
    reset.number = 0;  // It takes effect before any data that is still missing.
    connections_.try_emplace(segment.connection, Connection{peer, std::move(reset)});
  }
  const auto known = connections_.find(segment.connection);
  if (known == connections_.end()) return Action::kForward;
  Connection& connection = known->second;
  if (connection.silenced_by) return Action::kDiscard;
  if (connection.is_dropped && (is_outgoing || segment.kind != Kind::kReset)) {
    return needs_response ? Action::kRespondWithReset : Action::kDiscard;
  }
  if (segment.kind == Kind::kClose) {
    (is_outgoing ? connection.has_sent_close : connection.has_received_close) = true;
  }
  const bool is_closed = connection.has_sent_close && connection.has_received_close;
  if (is_closed || segment.kind == Kind::kReset) connections_.erase(known);
  return Action::kForward;
}

bool Connections::has(NodeId peer) const {
  return std::ranges::any_of(connections_, [&](const auto& entry) {
    return entry.second.peer == peer && !entry.second.is_dropped;
  });
}

std::vector<ip::Segment> Connections::reset(const std::vector<NodeId>& peers) {
  std::vector<ip::Segment> resets;
  std::erase_if(connections_, [&](const auto& entry) {
    const bool is_hit = std::ranges::count(peers, entry.second.peer) > 0;
    if (is_hit) resets.push_back(entry.second.reset);
    return is_hit;
  });
  return resets;
}

void Connections::drop(const std::vector<NodeId>& peers, std::uint64_t fault) {
  for (auto& [number, connection] : connections_) {
    if (connection.is_dropped || std::ranges::count(peers, connection.peer) == 0) continue;
    connection.is_dropped = true;
    connection.silenced_by = fault;
  }
}

void Connections::silence(std::uint64_t connection, std::uint64_t fault) {
  if (const auto known = connections_.find(connection); known != connections_.end())
    known->second.silenced_by = fault;
}

std::optional<ip::Segment> Connections::reset(std::uint64_t connection) {
  const auto known = connections_.extract(connection);
  return known ? std::optional(known.mapped().reset) : std::nullopt;
}

void Connections::end_drop(std::uint64_t fault) {
  for (auto& [number, connection] : connections_) {
    if (connection.silenced_by == fault) connection.silenced_by.reset();
  }
}

}  // namespace seedbed::servers
