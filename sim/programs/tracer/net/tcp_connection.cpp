#include "sim/programs/tracer/net/tcp_connection.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "sim/base/assert.h"
#include "sim/base/hash.h"
#include "sim/programs/tracer/net/network.h"

namespace seedbed::tracer {

namespace {

// Linux's defaults: see tcp(7) for tcp_synack_retries, tcp_retries2, tcp_fin_timeout and tcp_rmem.
constexpr os::Nanoseconds kHandshakeTimeout = os::kSecond;
constexpr os::Nanoseconds kLeastTimeout = 200 * os::kMillisecond;
constexpr os::Nanoseconds kLongestTimeout = 120 * os::kSecond;
constexpr os::Nanoseconds kDelayedAck = 40 * os::kMillisecond;
constexpr os::Nanoseconds kTimeWait = 60 * os::kSecond;
constexpr std::uint32_t kAcceptRetries = 5, kDataRetries = 15;
constexpr std::uint32_t kRetransmissionBurst = 10;  // In segments.
constexpr std::uint64_t kFirstWindow = 64 << 10, kLargestWindow = 3 << 20;

}  // namespace

TcpConnection::TcpConnection(Network& network, const SocketOptions& options, ip::Endpoint from,
                             ip::Endpoint to)
    : network_(network), options_(options), heard_at_(network.now()) {
  next_.from = from, next_.to = to;
  next_.connection = network.next_connection_number();
  next_.from_opener = true;
  send_next(Kind::kOpen);
}

TcpConnection::TcpConnection(Network& network, const SocketOptions& options, const ip::Segment& syn)
    : network_(network),
      options_(options),
      next_(ip::response_to(syn, Kind::kAck)),
      peer_window_(syn.window),
      heard_at_(network.now()) {
  next_.acceptance = static_cast<std::uint32_t>(network.draw()) | 1;
  next_.received = 1;
  send_next(Kind::kAccept);
}

bool TcpConnection::matches(const ip::Segment& segment) const {
  return segment.acceptance == 0 || next_.acceptance == 0 || segment.acceptance == next_.acceptance;
}

void TcpConnection::check_invariants() const {
  const bool is_idle = unacknowledged_.empty();
  SEEDBED_ASSERT(
      is_idle ? in_flight_ == 0
              : unacknowledged_.front().segment.number + unacknowledged_.size() == next_.number,
      "TCP has lost track of its segments in flight");
  SEEDBED_ASSERT(is_idle == (retransmit_at_ == os::kNever),
                 "TCP's timer does not match its segments");
  SEEDBED_ASSERT(sent_ <= peer_window_, "TCP has sent beyond the window");
  SEEDBED_ASSERT(write_ends_.empty() || write_ends_[0] > sent_, "TCP has merged two writes");
  SEEDBED_ASSERT(!sent_close_ || unsent_.empty(), "TCP has data after the end of its stream");
  SEEDBED_ASSERT(lost_until_ <= next_.number, "TCP counts an unsent segment as lost");
}

// --- Sending

/// Linux sends the first few writes at once, and merges only those that have to wait.
void TcpConnection::write(std::string_view bytes) {
  constexpr std::size_t kInitialWindow = 10;  // In segments.
  unsent_ += bytes;
  if (network_.segments().merges_writes || bytes.empty() || write_ends_.size() == kInitialWindow)
    return;
  write_ends_.push_back(sent_ + unsent_.size() - unsent_from_);
}

void TcpConnection::close() {
  if (!std::exchange(must_close_, true)) closed_first_ = !got_close_;
}

void TcpConnection::orphan() {
  close();
  is_orphan_ = true;
}

void TcpConnection::reset() {
  send_data();
  send_control(Kind::kReset);
}

void TcpConnection::flush() {
  send_data();
  if (must_close_ && unsent_.empty() && !std::exchange(sent_close_, true)) send_next(Kind::kClose);
  // Most windows travel with an acknowledgement.
  const bool has_grown = consumed_ + window_size() >= next_.window + window_size() / 2;
  if (has_grown && next_.received != 0 && !got_close_) send_control(Kind::kWindow);
  if (acknowledge_at_ <= network_.now()) send_control(Kind::kAck);
  const bool is_done = is_closed() || (is_orphan_ && sent_close_ && unacknowledged_.empty());
  if (is_done && finish_at_ == os::kNever) finish_at_ = network_.now() + kTimeWait;
  check_invariants();
}

void TcpConnection::send_data() {
  while (unsent_from_ < unsent_.size() && sent_ < peer_window_) {
    const std::uint64_t end =
        write_ends_.empty() ? peer_window_ : std::min(write_ends_[0], peer_window_);
    const std::string_view part = std::string_view(unsent_).substr(
        unsent_from_, std::min<std::uint64_t>(network_.segments().largest, end - sent_));
    const std::size_t first =
        network_.is_own(next_.to.address) ? part.size() : network_.split(part.size());
    send_next(Kind::kData, part.substr(0, first));
    if (first < part.size()) send_next(Kind::kData, part.substr(first));
    unsent_from_ += part.size();
    sent_ += part.size();
    std::erase(write_ends_, sent_);
    window_probes_ = 0;
  }
  if (unsent_from_ * 2 >= unsent_.size()) unsent_.erase(0, std::exchange(unsent_from_, 0));
}

void TcpConnection::send_next(Kind kind, std::string_view bytes) {
  ip::Segment segment = next_;
  segment.kind = kind;
  segment.bytes = bytes;
  ++next_.number;
  in_flight_ += bytes.size();
  unacknowledged_.push_back({segment, network_.now()});
  if (unacknowledged_.size() == 1) {
    stalled_since_ = network_.now();
    retransmit_at_ = network_.now() + backoff(timeouts_);
  }
  transmit(std::move(segment));
}

void TcpConnection::send_again(Sent& sent) {
  sent.segment.is_retransmission = true;
  transmit(sent.segment);
}

void TcpConnection::send_control(Kind kind) {
  ip::Segment segment = next_;
  segment.kind = kind;
  transmit(std::move(segment));
}

void TcpConnection::transmit(ip::Segment segment) {
  segment.received = next_.received;
  segment.window = next_.window = std::max(next_.window, consumed_ + window_size());
  acknowledge_at_ = os::kNever;
  network_.post(std::move(segment));
}

// --- Receiving

/// Half of the buffer is for Linux's overhead. By default it grows while the program keeps up.
std::size_t TcpConnection::window_size() const {
  if (options_.receive_buffer != 0) return static_cast<std::size_t>(options_.receive_buffer) / 2;
  return std::min(std::bit_floor(kFirstWindow + consumed_), kLargestWindow);
}

void TcpConnection::consume(std::size_t bytes) { consumed_ += bytes; }

TcpConnection::Arrival TcpConnection::receive(const ip::Segment& segment) {
  if (next_.acceptance == 0) next_.acceptance = segment.acceptance;
  heard_at_ = network_.now();
  probes_ = 0;
  peer_window_ = std::max(peer_window_, segment.window);
  std::uint32_t& expected = next_.received;
  if (segment.kind == Kind::kReset) {
    // A reset takes effect after the data that it has overtaken.
    early_.insert_or_assign(std::max(segment.number, expected), segment);
  } else if (segment.kind == Kind::kOpen) {  // The peer has not seen the acceptance.
    if (!unacknowledged_.empty() && unacknowledged_.front().segment.kind == Kind::kAccept) {
      send_again(unacknowledged_.front());
    }
  } else if (segment.kind != Kind::kAck && segment.kind != Kind::kWindow) {
    // The acknowledgement waits a little for a segment that can carry it. Control segments,
    // retransmissions, full segments and local traffic are acknowledged at once.
    const bool may_wait = segment.kind == Kind::kData && !segment.is_retransmission &&
                          segment.bytes.size() < network_.segments().largest &&
                          !network_.is_own(next_.to.address);
    acknowledge_at_ = std::min(acknowledge_at_, network_.now() + (may_wait ? kDelayedAck : 0));
    if (ip::is_numbered(segment) && segment.number >= expected)
      early_.emplace(segment.number, segment);
  }
  Arrival arrival;
  for (; !arrival.is_reset && early_.contains(expected); ++expected) {
    const ip::Segment next = std::move(early_.extract(expected).mapped());
    arrival.bytes += next.bytes;
    arrival.is_accepted |= next.kind == Kind::kAccept;
    arrival.is_closed |= next.kind == Kind::kClose;
    arrival.is_reset |= next.kind == Kind::kReset;
  }
  // Only the fault `interleave` puts bytes into an acknowledgement: the stream that it holds.
  if (segment.kind == Kind::kAck && !segment.bytes.empty() && !got_close_)
    gate_.hold(static_cast<std::uint32_t>(std::stoul(segment.bytes)));
  if (arrival.is_closed) gate_.hold(0);
  arrival.bytes = gate_.pass(std::move(arrival.bytes));
  if (arrival.is_closed) got_close_ = true, finish_at_ = os::kNever;
  // Only the acceptance ends the retransmission of the request to open.
  if (expected == 0) acknowledge_at_ = os::kNever;
  else if (!arrival.is_reset) on_acknowledged(segment.received);
  check_invariants();
  return arrival;
}

void TcpConnection::on_acknowledged(std::uint32_t received) {
  std::deque<Sent>& waiting = unacknowledged_;
  if (waiting.empty() || waiting.front().segment.number >= received) return;
  // Karn's rule: a segment that waited for a retransmission says nothing about the round trip.
  if (waiting.front().segment.number >= lost_until_) {
    const os::Nanoseconds sample = network_.now() - waiting.front().at;
    round_trip_ = round_trip_ == 0 ? sample : (round_trip_ * 7 + sample) / 8;
  }
  for (; !waiting.empty() && waiting.front().segment.number < received; waiting.pop_front()) {
    in_flight_ -= waiting.front().segment.bytes.size();
  }
  timeouts_ = 0;
  stalled_since_ = network_.now();
  retransmit_at_ = waiting.empty() ? os::kNever : network_.now() + backoff(0);
  lost_from_ = std::max(lost_from_, received);
  for (std::uint32_t i = 0; i < kRetransmissionBurst && lost_from_ < lost_until_; ++i) {
    send_again(waiting[lost_from_++ - waiting.front().segment.number]);
  }
}

// --- Timers

os::Nanoseconds TcpConnection::backoff(std::uint32_t attempts) const {
  const bool is_handshake = !unacknowledged_.empty() && unacknowledged_.front().segment.number == 0;
  const os::Nanoseconds first = is_handshake ? kHandshakeTimeout : round_trip_ + kLeastTimeout;
  return std::min(std::min(first, kLongestTimeout) << std::min(attempts, 10U), kLongestTimeout);
}

/// TCP_USER_TIMEOUT limits how long data may stay unacknowledged or unsent.
os::Nanoseconds TcpConnection::user_deadline() const {
  const bool is_waiting = !unacknowledged_.empty() || queued() != 0;
  if (options_.user_timeout == 0 || !is_waiting) return os::kNever;
  return stalled_since_ + options_.user_timeout * os::kMillisecond;
}

/// A probe asks a silent peer for its window, or whether it still has the connection.
os::Nanoseconds TcpConnection::probe_deadline() const {
  if (is_blocked_by_window()) return std::max(probed_at_, stalled_since_) + backoff(window_probes_);
  if (options_.keepalive == 0 || !unacknowledged_.empty() || finish_at_ != os::kNever)
    return os::kNever;
  return probes_ == 0 ? heard_at_ + options_.keepalive_idle * os::kSecond
                      : probed_at_ + options_.keepalive_interval * os::kSecond;
}

os::Nanoseconds TcpConnection::deadline() const {
  return std::min({retransmit_at_, acknowledge_at_, finish_at_, user_deadline(), probe_deadline()});
}

TcpConnection::Expiry TcpConnection::expire() {
  const os::Nanoseconds now = network_.now();
  if (finish_at_ <= now) return Expiry::kFinished;
  if (user_deadline() <= now) return Expiry::kTimedOut;
  if (retransmit_at_ <= now) return retransmit();
  return probe_deadline() <= now ? probe() : Expiry::kNothing;
}

TcpConnection::Expiry TcpConnection::retransmit() {
  Sent& oldest = unacknowledged_.front();
  const Kind kind = oldest.segment.kind;
  const std::uint32_t most = kind == Kind::kOpen ? static_cast<std::uint32_t>(options_.syn_retries)
                             : kind == Kind::kAccept ? kAcceptRetries
                                                     : kDataRetries;
  if (timeouts_++ >= most && (options_.user_timeout == 0 || oldest.segment.number == 0)) {
    return Expiry::kTimedOut;
  }
  lost_from_ = oldest.segment.number + 1;
  lost_until_ = next_.number;
  send_again(oldest);
  retransmit_at_ = network_.now() + backoff(timeouts_);
  return Expiry::kNothing;
}

TcpConnection::Expiry TcpConnection::probe() {
  const os::Nanoseconds now = network_.now();
  if (is_blocked_by_window()) {
    if (probes_ >= kDataRetries) return Expiry::kTimedOut;
    ++window_probes_;
  } else if (options_.user_timeout != 0
                 ? probes_ > 0 && now - heard_at_ >= options_.user_timeout * os::kMillisecond
                 : probes_ >= static_cast<std::uint32_t>(options_.keepalive_count)) {
    return reset(), Expiry::kTimedOut;
  }
  ++probes_;
  probed_at_ = now;
  send_control(Kind::kProbe);
  return Expiry::kNothing;
}

}  // namespace seedbed::tracer
