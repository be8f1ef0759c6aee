// One end of a TCP connection: an ordered stream of bytes over a network that loses, duplicates and
// reorders segments, with flow control and Linux's timeouts. It knows nothing of programs, so what
// a killed program has written is still delivered.
//
// Segments are numbered instead of bytes, and a retransmission repeats a whole segment. Number 0
// opens or accepts the connection, and the last one closes it. A byte moves from `unsent_` to
// `unacknowledged_` when the peer's window admits it, and leaves with a cumulative acknowledgement.
// There is no congestion control, and only a timeout detects a loss. These hold between calls:
//
//   - `unacknowledged_` has consecutive numbers that end just before `next_.number`.
//   - The retransmission timer runs exactly while it is not empty.
//   - A window is an offset in the stream and never moves back, so old segments do no harm. No byte
//     is sent beyond it, or after the end of the stream.
//   - The program gets each byte once and in order; `early_` holds what lies beyond a gap.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/interfaces/packets.h"
#include "sim/programs/tracer/net/socket_options.h"
#include "sim/programs/tracer/net/stream_gate.h"

namespace seedbed::tracer {

class Network;

class TcpConnection {
 public:
  /// What a segment has added to the stream.
  struct Arrival {
    std::string bytes;
    bool is_accepted = false, is_closed = false, is_reset = false;
  };
  enum class Expiry : std::uint8_t { kNothing, kTimedOut, kFinished };

  /// Opens a connection, or accepts the one that `syn` requests. The options must outlive it.
  TcpConnection(Network& network, const SocketOptions& options, ip::Endpoint from, ip::Endpoint to);
  TcpConnection(Network& network, const SocketOptions& options, const ip::Segment& syn);

  /// The next segment, without its kind and bytes.
  const ip::Segment& header() const { return next_; }
  /// Whether the segment belongs to this connection, and not to an earlier one with its number.
  bool matches(const ip::Segment& segment) const;

  // --- For the socket. Nothing is sent until `flush`, so one segment carries a turn's writes.

  void write(std::string_view bytes);
  /// The bytes that the peer has not acknowledged, including those that were not sent yet.
  std::size_t queued() const { return unsent_.size() - unsent_from_ + in_flight_; }
  /// Ends the stream after the bytes that were written.
  void close();
  /// Sends a reset. The connection must not be used afterwards.
  void reset();
  /// The program has read these bytes, which makes room in the window.
  void consume(std::size_t bytes);
  std::size_t window_size() const;
  /// The program has closed the socket, so the connection may not wait for the peer for ever.
  void orphan();
  void flush();

  Arrival receive(const ip::Segment& segment);
  /// Whether both streams have ended, and the peer has acknowledged that.
  bool is_closed() const { return got_close_ && sent_close_ && unacknowledged_.empty(); }
  /// The end that closes first lingers for a while, and keeps its port.
  bool needs_time_wait() const { return closed_first_; }

  os::Nanoseconds deadline() const;
  /// Call this at the deadline. The connection must not be used after kTimedOut or kFinished.
  Expiry expire();

 private:
  using Kind = ip::Segment::Kind;
  struct Sent {
    ip::Segment segment;
    os::Nanoseconds at = 0;
  };

  void check_invariants() const;
  void send_data();
  void send_next(Kind kind, std::string_view bytes = {});
  void send_again(Sent& sent);
  void send_control(Kind kind);
  void transmit(ip::Segment segment);
  void on_acknowledged(std::uint32_t received);
  bool is_blocked_by_window() const { return unacknowledged_.empty() && queued() != 0; }
  os::Nanoseconds backoff(std::uint32_t attempts) const;
  os::Nanoseconds user_deadline() const;
  os::Nanoseconds probe_deadline() const;
  Expiry retransmit();
  Expiry probe();

  Network& network_;
  const SocketOptions& options_;
  ip::Segment next_;

  // Sending.
  std::string unsent_;
  std::size_t unsent_from_ = 0;
  std::vector<std::uint64_t> write_ends_;  // The rising offsets at which a segment must end.
  std::deque<Sent> unacknowledged_;
  std::size_t in_flight_ = 0;                 // The bytes in `unacknowledged_`.
  std::uint64_t sent_ = 0, peer_window_ = 0;  // Offsets in the stream.
  bool must_close_ = false, sent_close_ = false, closed_first_ = false;
  os::Nanoseconds round_trip_ = 0;  // The smoothed estimate.
  std::uint32_t timeouts_ = 0;      // Since the last acknowledgement.
  /// After a timeout, the segments in this range count as lost and are yet to be sent again.
  std::uint32_t lost_from_ = 0, lost_until_ = 0;

  // Receiving.
  std::map<std::uint32_t, ip::Segment> early_;  // By number; they wait for a gap to close.
  StreamGate gate_;
  std::uint64_t consumed_ = 0;
  bool got_close_ = false;

  // Timers.
  os::Nanoseconds retransmit_at_ = os::kNever, acknowledge_at_ = os::kNever,
                  finish_at_ = os::kNever;
  os::Nanoseconds stalled_since_ =
      0;  // When the peer last acknowledged something new, or owed nothing.
  os::Nanoseconds heard_at_ = 0, probed_at_ = 0;
  std::uint32_t probes_ = 0;         // Those that the peer has not answered.
  std::uint32_t window_probes_ = 0;  // Since the window closed.
  bool is_orphan_ = false;
};

}  // namespace seedbed::tracer
