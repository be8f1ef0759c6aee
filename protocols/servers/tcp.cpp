#include "protocols/servers/tcp.h"

#include <algorithm>
#include <utility>

namespace seedbed::servers {

namespace {

using SegmentKind = ip::Segment::Kind;

// Linux's defaults: see tcp(7) for tcp_syn_retries, tcp_synack_retries and tcp_retries2.
constexpr Duration kHandshakeTimeout = 1_s;
constexpr Duration kLeastTimeout = 200_ms;
constexpr Duration kLongestTimeout = 120_s;
constexpr Duration kDelayedAck = 40_ms;
constexpr Duration kTimeWait = 60_s;
constexpr std::uint32_t kInitialWindow = 10;  // In segments.

constexpr std::uint32_t most_retries(SegmentKind kind) {
  return kind == SegmentKind::kOpen ? 6 : kind == SegmentKind::kAccept ? 5 : 15;
}

/// Larger than on Ethernet, because each segment that arrives costs its receiver a turn.
constexpr std::size_t kLargestSegment = 16'384;
/// The time in which a connection to an address that no machine has is refused.
constexpr Duration kRefusal = 20_us;

/// The sockets' name for each kind of segment but kAck, in the order of ip::Segment::Kind.
constexpr external::Segment::Kind kSocketKinds[] = {
    external::Segment::kOpen,  external::Segment::kAccept, external::Segment::kData,
    external::Segment::kClose, external::Segment::kReset,  external::Segment::kRoom};

external::Segment for_sockets(ip::Segment segment) {
  return {.kind = kSocketKinds[static_cast<std::size_t>(segment.kind)],
          .connection = segment.connection,
          .from_opener = segment.from_opener,
          .from = {segment.from.address, segment.from.port},
          .to = {segment.to.address, segment.to.port},
          .bytes = std::move(segment.bytes)};
}

/// Returns an empty segment in the opposite direction.
ip::Segment response_to(const ip::Segment& segment, SegmentKind kind) {
  return {.kind = kind,
          .from = segment.to,
          .to = segment.from,
          .connection = segment.connection,
          .acceptance = segment.acceptance,
          .number = segment.received,
          .from_opener = !segment.from_opener};
}

}  // namespace

// --- Sending

void Tcp::send(Context& ctx, const external::Segment& segment) {
  if (segment.kind == external::Segment::kOpen) {
    connections_[segment.connection].next = {.from = {segment.from.ip, segment.from.port},
                                             .to = {segment.to.ip, segment.to.port},
                                             .connection = segment.connection,
                                             .from_opener = true};
  }
  const auto found = connections_.find(segment.connection);
  if (found == connections_.end()) return;  // It has been reset already.
  Connection& c = found->second;
  const auto kind = static_cast<Kind>(std::ranges::find(kSocketKinds, segment.kind) - kSocketKinds);
  if (kind == Kind::kData) return send_data(ctx, c, segment.bytes);
  if (kind != Kind::kReset) return send_next(ctx, c, kind);
  c.next.kind = Kind::kReset;
  transmit(ctx, c, c.next);
  forget(ctx, c);
}

void Tcp::send_data(Context& ctx, Connection& c, std::string_view bytes) {
  while (!bytes.empty()) {
    const std::string_view part = bytes.substr(0, kLargestSegment);
    bytes.remove_prefix(part.size());
    const std::uint64_t bits =
        ctx.draw("split", hash_of(c.next.connection, c.next.number, ctx.self().value));
    const bool splits = part.size() > 1 && decide(bits, split_);
    const std::size_t first = splits ? 1 + scale(scramble(bits), part.size() - 1) : part.size();
    send_next(ctx, c, Kind::kData, part.substr(0, first));
    if (splits) send_next(ctx, c, Kind::kData, part.substr(first));
  }
}

void Tcp::send_next(Context& ctx, Connection& c, Kind kind, std::string_view bytes) {
  ip::Segment segment = c.next;
  segment.kind = kind;
  segment.bytes = bytes;
  ++c.next.number;
  c.sent_close |= kind == Kind::kClose;
  c.unacknowledged.push_back({segment, ctx.now()});
  if (c.unacknowledged.size() == 1) restart_timer(ctx, c);
  transmit(ctx, c, std::move(segment));
}

void Tcp::send_again(Context& ctx, Connection& c, Sent& sent) {
  ctx.count("retransmissions");
  sent.segment.is_retransmission = true;
  transmit(ctx, c, sent.segment);
}

void Tcp::transmit(Context& ctx, Connection& c, ip::Segment segment) {
  segment.received = c.next.received;
  if (std::exchange(c.owes_ack, false)) ctx.cancel(c.ack);
  if (const auto peer = cluster_.find(segment.to.address)) {
    ctx.send_unsynced(*peer, std::move(segment));
  } else if (segment.kind == Kind::kOpen) {
    ctx.after(kRefusal, response_to(segment, Kind::kReset));
  }
}

// --- Receiving

std::vector<external::Segment> Tcp::receive(Context& ctx, const ip::Segment& segment) {
  Connection* const found = connection_for(ctx, segment);
  if (found == nullptr) return refuse(ctx, segment), std::vector<external::Segment>{};
  Connection& c = *found;
  std::uint32_t& expected = c.next.received;
  if (segment.kind == Kind::kReset) {
    // A reset takes effect after the data that it has overtaken.
    c.early.insert_or_assign(std::max(segment.number, expected), segment);
  } else if (segment.kind != Kind::kAck) {
    owe_ack(ctx, c, segment);
    if (segment.number >= expected) c.early.emplace(segment.number, segment);
  }
  std::vector<external::Segment> ready;
  while (auto next = c.early.extract(expected)) {
    const Kind kind = next.mapped().kind;
    const bool was_closed = c.sent_close && c.got_close;
    if (kind != Kind::kReset || !was_closed) ready.push_back(for_sockets(std::move(next.mapped())));
    if (kind == Kind::kReset) return forget(ctx, c), ready;
    ++expected;
    c.got_close |= kind == Kind::kClose;
    if (kind == Kind::kClose && c.unacknowledged.empty()) restart_timer(ctx, c);
  }
  // Only the kAccept ends the retransmission of a kOpen.
  if (expected > 0) on_acknowledged(ctx, c, segment.received);
  return ready;
}

/// Returns null if the segment belongs to no connection that this machine knows.
Tcp::Connection* Tcp::connection_for(Context& ctx, const ip::Segment& segment) {
  const auto found = connections_.find(segment.connection);
  if (found == connections_.end()) {
    if (segment.kind != Kind::kOpen) return nullptr;
    Connection& c = connections_[segment.connection];
    c.next = response_to(segment, Kind::kAck);
    c.next.acceptance = static_cast<std::uint32_t>(ctx.rng().next()) | 1;
    return &c;
  }
  std::uint32_t& acceptance = found->second.next.acceptance;
  if (acceptance == 0) acceptance = segment.acceptance;
  return segment.acceptance == 0 || segment.acceptance == acceptance ? &found->second : nullptr;
}

void Tcp::refuse(Context& ctx, const ip::Segment& segment) {
  const auto peer = cluster_.find(segment.from.address);
  if (!peer || segment.kind == Kind::kReset || segment.kind == Kind::kAck) return;
  ctx.send_unsynced(*peer, response_to(segment, Kind::kReset));
}

void Tcp::on_acknowledged(Context& ctx, Connection& c, std::uint32_t received) {
  std::deque<Sent>& waiting = c.unacknowledged;
  if (waiting.empty() || waiting.front().segment.number >= received) return;
  // Karn's rule: a segment that waited for a retransmission says nothing about the round trip.
  if (waiting.front().segment.number >= c.lost_until) {
    const Duration sample = ctx.now() - waiting.front().at;
    c.round_trip = c.round_trip == Duration{} ? sample : (c.round_trip * 7 + sample) / 8;
  }
  while (!waiting.empty() && waiting.front().segment.number < received) waiting.pop_front();
  c.timeouts = 0;
  restart_timer(ctx, c);
  c.lost_from = std::max(c.lost_from, received);
  for (std::uint32_t i = 0; i < kInitialWindow && c.lost_from < c.lost_until; ++i) {
    send_again(ctx, c, waiting[c.lost_from++ - waiting.front().segment.number]);
  }
}

/// The acknowledgement waits a little for a segment that can carry it, unless the peer is in need.
void Tcp::owe_ack(Context& ctx, Connection& c, const ip::Segment& segment) {
  const bool is_urgent = segment.is_retransmission || segment.kind != Kind::kData;
  if (std::exchange(c.owes_ack, true)) {
    if (!is_urgent) return;
    ctx.cancel(c.ack);
  }
  c.ack = ctx.after(is_urgent ? Duration{} : kDelayedAck, AckDue{segment.connection});
}

// --- Timers

void Tcp::acknowledge(Context& ctx, const AckDue& timer) {
  Connection& c = connections_.at(timer.connection);
  if (c.next.received == 0) return void(c.owes_ack = false);  // Data has overtaken the kAccept.
  if (!c.unacknowledged.empty() && c.unacknowledged.front().segment.kind == Kind::kAccept) {
    return send_again(ctx, c, c.unacknowledged.front());  // The kOpen has come again.
  }
  transmit(ctx, c, c.next);
}

bool Tcp::retransmit(Context& ctx, const Retransmit& timer) {
  Connection& c = connections_.at(timer.connection);
  if (c.unacknowledged.empty()) return forget(ctx, c), true;
  Sent& oldest = c.unacknowledged.front();
  if (c.timeouts++ == most_retries(oldest.segment.kind)) return forget(ctx, c), false;
  c.lost_from = oldest.segment.number + 1;
  c.lost_until = c.next.number;
  send_again(ctx, c, oldest);
  restart_timer(ctx, c);
  return true;
}

void Tcp::restart_timer(Context& ctx, Connection& c) {
  ctx.cancel(c.retransmit);
  const Retransmit timer{c.next.connection, c.next.from_opener};
  if (c.unacknowledged.empty()) {
    if (c.sent_close && c.got_close) c.retransmit = ctx.after(kTimeWait, timer);
    return;
  }
  const bool is_handshake = c.unacknowledged.front().segment.number == 0;
  const Duration first = is_handshake ? kHandshakeTimeout : c.round_trip + kLeastTimeout;
  const Duration timeout = std::min(first, kLongestTimeout) * (std::int64_t{1} << c.timeouts);
  c.retransmit = ctx.after(std::min(timeout, kLongestTimeout), timer);
}

void Tcp::forget(Context& ctx, Connection& c) {
  ctx.cancel(c.retransmit);
  ctx.cancel(c.ack);
  connections_.erase(std::uint64_t{c.next.connection});
}

}  // namespace seedbed::servers
