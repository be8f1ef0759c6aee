// The reliable half of a machine's TCP. The machine's sockets produce and consume the segments of
// each connection in order; this class carries them over a network that loses, duplicates and
// reorders messages, with acknowledgements and Linux's timeouts. It knows nothing of programs, so
// what a killed program has written is still delivered. A power failure destroys it, and the next
// one responds to the old connections with resets.
//
//   for (external::Segment& segment : node->take_segments()) tcp.send(ctx, std::move(segment));
//   for (const external::Segment& next : tcp.receive(ctx, arrived)) node->deliver(next);
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <vector>

#include "protocols/servers/cluster.h"
#include "sim/external/machine/segment.h"
#include "sim/interfaces/packets.h"
#include "sim/world/context.h"

namespace seedbed::servers {

/// A connection's oldest segment is still unacknowledged, or its TIME-WAIT state is over.
struct Retransmit {
  std::uint64_t connection = 0;
  bool is_opener = false;
};
/// No segment has carried the acknowledgement that a connection owes.
struct AckDue {
  std::uint64_t connection = 0;
};

class Tcp {
 public:
  Tcp() = default;
  /// `split` is the probability that a segment with data is sent as two.
  Tcp(Cluster cluster, Probability split) : cluster_(cluster), split_(split) {}

  void send(Context& ctx, const external::Segment& segment);
  /// Returns the segments that are now in order.
  std::vector<external::Segment> receive(Context& ctx, const ip::Segment& segment);
  /// Returns false if it gives the connection up.
  bool retransmit(Context& ctx, const Retransmit& timer);
  void acknowledge(Context& ctx, const AckDue& timer);

  std::size_t connections() const { return connections_.size(); }

 private:
  using Kind = ip::Segment::Kind;
  struct Sent {
    ip::Segment segment;
    Time at;
  };
  struct Connection {
    /// The next segment to send, without its kind and bytes.
    ip::Segment next;
    std::deque<Sent> unacknowledged = {};
    std::map<std::uint32_t, ip::Segment> early = {};  // By number; they wait for a gap to close.
    Duration round_trip = {};                         // The smoothed estimate.
    std::uint32_t timeouts = 0;                       // Since the last acknowledgement.
    /// After a timeout, the segments in this range count as lost and are yet to be sent again.
    std::uint32_t lost_from = 0, lost_until = 0;
    bool sent_close = false, got_close = false;
    bool owes_ack = false;
    TimerId retransmit = {}, ack = {};
  };

  Connection* connection_for(Context& ctx, const ip::Segment& segment);
  void send_data(Context& ctx, Connection& c, std::string_view bytes);
  void send_next(Context& ctx, Connection& c, Kind kind, std::string_view bytes = {});
  void send_again(Context& ctx, Connection& c, Sent& sent);
  void transmit(Context& ctx, Connection& c, ip::Segment segment);
  void refuse(Context& ctx, const ip::Segment& segment);
  void on_acknowledged(Context& ctx, Connection& c, std::uint32_t received);
  void owe_ack(Context& ctx, Connection& c, const ip::Segment& segment);
  static void restart_timer(Context& ctx, Connection& c);
  void forget(Context& ctx, Connection& c);

  Cluster cluster_;
  Probability split_;
  std::map<std::uint64_t, Connection> connections_;
};

}  // namespace seedbed::servers
