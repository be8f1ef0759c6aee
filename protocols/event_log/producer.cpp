#include "protocols/event_log/producer.h"

#include <algorithm>
#include <utility>

#include "protocols/event_log/versions.h"
#include "sim/base/hash.h"

namespace seedbed::event_log {

void Producer::start(Context& ctx, const Parameters& parameters, const Recovered& durable) {
  Peer::start(ctx, parameters, durable);
  outboxes_.resize(parameters_.partitions);
}

void Producer::on(Context& ctx, const Envelope& from, const messages::Publish& m) {
  if (!queued_.insert(m.id).second) return;
  const auto p = static_cast<std::uint32_t>(hash_of(m.key) % parameters_.partitions);
  Record record{.producer = session_,
                .sequence = outboxes_[p].next_sequence++,
                .message = m.message,
                .version = version_,
                .value = encode_order(m.message, version_, parameters_.format)};
  ctx.count("encoded_bytes", record.value.size());
  outboxes_[p].records.push_back({std::move(record), from.from, m.id});
  flush(ctx, p);
}

/// Sends the unsent records in one request, unless too many requests are in flight.
void Producer::flush(Context& ctx, std::uint32_t p) {
  Outbox& outbox = outboxes_[p];
  std::size_t sent = 0;
  for (const InFlight& request : outbox.in_flight) sent += request.count;
  const std::size_t count = std::min(outbox.records.size() - sent, kBatch);
  if (count == 0 || outbox.in_flight.size() >= parameters_.in_flight) return;
  send_batch(ctx, p, sent, count);
  if (!parameters_.acks_none()) {
    outbox.in_flight.push_back({count, ctx.now()});
  } else if (leader_of(p) != kNobody) {
    for (std::size_t i = 0; i < count; ++i) confirm_first(ctx, outbox);
  }
}

void Producer::send_batch(Context& ctx, std::uint32_t p, std::size_t from, std::size_t count) {
  Outbox& outbox = outboxes_[p];
  outbox.sent_at = ctx.now();
  if (std::exchange(outbox.leader, leader_of(p)) != leader_of(p)) outbox.connected_at = ctx.now();
  if (leader_of(p) == kNobody) return;
  const std::uint64_t acknowledged = outbox.records.front().record.sequence - 1;
  Produce produce{p, {}, acknowledged, outbox.connection, outbox.round};
  for (std::size_t i = from; i < from + count; ++i) {
    produce.records.push_back(outbox.records[i].record);
  }
  ctx.send(leader_of(p), std::move(produce));
}

void Producer::tick(Context& ctx) {
  keep_alive(ctx, parameters_.session);
  for (std::uint32_t p = 0; p < outboxes_.size(); ++p) {
    const Outbox& outbox = outboxes_[p];
    if (parameters_.acks_none()) flush(ctx, p);  // Its records may have waited for a leader.
    if (!outbox.in_flight.empty() && ctx.now() - outbox.sent_at >= kRetry) resend(ctx, p);
  }
}

/// Resends all requests in flight in their original order. On the same connection, the leader
/// recognizes those that it has received. On a new one, only idempotence prevents duplicates.
void Producer::resend(Context& ctx, std::uint32_t p) {
  Outbox& outbox = outboxes_[p];
  const Time waits_since = std::max(outbox.in_flight.front().since, outbox.connected_at);
  if (ctx.now() - waits_since >= parameters_.request_timeout) {
    ++outbox.connection;
    outbox.connected_at = ctx.now();
  }
  ++outbox.round;
  ctx.count("resent", outbox.in_flight.size());
  std::size_t from = 0;
  for (const InFlight& request : outbox.in_flight) {
    send_batch(ctx, p, from, request.count);
    from += request.count;
  }
}

void Producer::on(Context& ctx, const Produced& m) {
  if (m.producer != session_) return;
  Outbox& outbox = outboxes_[m.partition];
  while (!outbox.in_flight.empty() && outbox.records.front().record.sequence <= m.sequence) {
    confirm_first(ctx, outbox);
    if (--outbox.in_flight.front().count == 0) outbox.in_flight.pop_front();
  }
  flush(ctx, m.partition);
}

void Producer::confirm_first(Context& ctx, Outbox& outbox) {
  const Queued& first = outbox.records.front();
  ctx.send(first.client,
           messages::Published{first.request, messages::Outcome::kConfirmed, kNobody});
  queued_.erase(first.request);
  outbox.records.pop_front();
}

}  // namespace seedbed::event_log
