// Follows a node's established TCP connections by their segments, so that faults can break them.
// It acts as a firewall in front of the node would, and needs no help from the node's TCP.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "sim/base/ids.h"
#include "sim/interfaces/packets.h"

namespace seedbed::servers {

class Connections {
 public:
  enum class Action : std::uint8_t {
    kForward,
    kDiscard,
    kRespondWithReset,
    kAcknowledge,
    kRepeatResponse
  };

  /// Sees a segment that leaves for the peer or comes from it, and returns what becomes of it.
  Action filter(const ip::Segment& segment, NodeId peer, bool is_outgoing);

  bool has(NodeId peer) const;
  /// Forgets the connections with these peers, and returns the resets that end them on this node.
  std::vector<ip::Segment> reset(const std::vector<NodeId>& peers);
  /// The connections with these peers discard their segments until `end_drop`, and then reset.
  void drop(const std::vector<NodeId>& peers, std::uint64_t fault);
  void end_drop(std::uint64_t fault);
  /// One connection discards its segments until `end_drop`, and then goes on.
  void silence(std::uint64_t connection, std::uint64_t fault);
  /// Forgets one connection, and returns the reset that ends it on this node.
  std::optional<ip::Segment> reset(std::uint64_t connection);
  /// From now on, the peer's segments are only acknowledged, and the node's own ones are discarded.
  void take_over(std::uint64_t connection) { taken_over_.insert(connection); }
  /// The node has reset this segment's connection, and the peer is sent the segment in its place.
  /// Until the peer has received it, its segments are answered with it instead of a reset.
  void set_response(const ip::Segment& response) { responses_[response.connection] = response; }
  const ip::Segment& response(std::uint64_t connection) const { return responses_.at(connection); }

 private:
  struct Connection {
    NodeId peer;
    ip::Segment reset;  // It is addressed to this node.
    bool has_sent_close = false, has_received_close = false;
    bool is_dropped = false;
    std::optional<std::uint64_t> silenced_by = {};  // The fault, while it lasts.
  };

  std::map<std::uint64_t, Connection> connections_;  // By number.
  std::set<std::uint64_t> taken_over_;
  std::map<std::uint64_t, ip::Segment> responses_;  // By the number of the connection.
};

}  // namespace seedbed::servers
