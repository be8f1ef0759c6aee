#include "protocols/event_log/consumer.h"

#include <algorithm>

#include "protocols/event_log/versions.h"

namespace seedbed::event_log {

void Consumer::start(Context& ctx, const Parameters& parameters, const Recovered& durable) {
  Peer::start(ctx, parameters, durable);
  const SharedLog<Done> log = durable.log<Done>();
  for (auto i = log.first_index(); i <= log.last_index(); ++i) done_.append(log[i].message);
  join_group(ctx);
}

void Consumer::tick(Context& ctx) {
  if (membership_ == Membership::kJoining && ctx.now() - joined_at_ >= kRetry) join_group(ctx);
  enforce_poll_interval(ctx);
  poll(ctx);
  prefetch(ctx);
  if (membership_ != Membership::kLeft) keep_alive(ctx, parameters_.session, generation_);
}

std::vector<MessageId> Consumer::known_messages() const {
  std::vector<MessageId> known;
  for (auto i = done_.first_index(); i <= done_.last_index(); ++i) known.push_back(done_[i]);
  return known;
}

Offset Consumer::processed_until(std::uint32_t partition) const {
  const auto found = cursors_.find(partition);
  return found == cursors_.end() ? 0 : found->second.done.end;
}

bool Consumer::has_buffered(MessageId message) const {
  const auto matches = [&](const ConsumerRecord& r) { return r.record.message == message; };
  return std::ranges::any_of(batch_, matches) || std::ranges::any_of(fetched_, matches);
}

// --- membership

void Consumer::on(Context& ctx, const Rejoin& m) {
  if (m.session != session_ || m.generation != generation_) return;
  if (membership_ != Membership::kStable) return;
  membership_ = Membership::kRevoking;
  poll(ctx);
}

/// Revokes all partitions. The request carries their offsets, so the next owners start there.
void Consumer::join_group(Context& ctx) {
  membership_ = Membership::kJoining;
  joined_at_ = ctx.now();
  fetched_.clear();
  JoinGroup request{session_, generation_, {}};
  if (commits_on_revocation()) {
    for (const auto& [partition, cursor] : cursors_) {
      request.revoked.push_back({partition, cursor.done.end, cursor.done.epoch});
    }
  }
  ctx.send(kController, std::move(request));
}

void Consumer::on(Context& ctx, const Assignment& m) {
  if (m.session != session_ || m.generation <= generation_) return;
  if (membership_ != Membership::kJoining) return;
  membership_ = Membership::kStable;
  generation_ = m.generation;
  cursors_.clear();
  for (const PartitionOffset& offset : m.partitions) {
    cursors_[offset.partition] = {offset.position(), offset.position(), offset.position()};
  }
  prefetch(ctx);
}

/// The application does not notice that the consumer has left. It processes the rest of its batch
/// but cannot commit it, so the next owner processes those records again.
void Consumer::enforce_poll_interval(Context& ctx) {
  if (batch_.empty() || membership_ == Membership::kLeft) return;
  if (!is_poll_overdue(ctx.now() - polled_at_)) return;
  ctx.count("poll_timeouts");
  ctx.send(kController, LeaveGroup{session_});
  membership_ = Membership::kLeft;
  session_ = ctx.rng().next() >> 1;
  generation_ = 0;
  cursors_.clear();
  fetched_.clear();
}

// --- fetching

/// Keeps one fetch in flight per partition until enough records for the next poll are buffered.
void Consumer::prefetch(Context& ctx) {
  const std::size_t enough = std::max<std::size_t>(kBatch, parameters_.max_poll_records);
  if (membership_ != Membership::kStable || fetched_.size() >= enough) return;
  for (auto& [partition, cursor] : cursors_) {
    if (cursor.requested_at && ctx.now() - *cursor.requested_at < kRetry) continue;
    if (leader_of(partition) == kNobody) continue;
    cursor.requested_at = ctx.now();
    ctx.send(leader_of(partition), Fetch{.partition = partition,
                                         .next = cursor.fetched.end + 1,
                                         .reads = true,
                                         .last_epoch = cursor.fetched.epoch});
  }
}

void Consumer::on(Context& ctx, const Fetched& m) {
  const auto found = cursors_.find(m.partition);
  if (membership_ != Membership::kStable || found == cursors_.end()) return;
  Cursor& cursor = found->second;
  if (cursor.fetched != Position{m.last_epoch, m.next - 1}) return;  // The response is stale.
  cursor.requested_at.reset();
  if (m.aligns) {  // The log was truncated, so resume where it diverges.
    ctx.count("offset_resets");
    cursor.fetched = {m.ends.epoch, std::min(m.ends.end, cursor.fetched.end)};
  }
  for (const Record& record : m.records) {
    cursor.fetched = {record.epoch, cursor.fetched.end + 1};
    fetched_.push_back({m.partition, cursor.fetched, record});
  }
  poll(ctx);
  prefetch(ctx);
}

// --- the poll loop

void Consumer::poll(Context& ctx) {
  if (!batch_.empty() || membership_ == Membership::kJoining) return;
  if (membership_ != Membership::kStable) return join_group(ctx);
  if (!keeps_polling()) return;
  polled_at_ = ctx.now();
  if (parameters_.commit_every > Duration{} &&
      ctx.now() - committed_at_ >= parameters_.commit_every) {
    committed_at_ = ctx.now();
    for (auto& [partition, cursor] : cursors_) commit(ctx, partition, cursor);
  }
  while (!fetched_.empty() && batch_.size() < parameters_.max_poll_records) {
    batch_.push_back(std::move(fetched_.front()));
    fetched_.pop_front();
  }
  if (!batch_.empty()) process_next(ctx);
}

void Consumer::process_next(Context& ctx) {
  const ConsumerRecord& next = batch_.front();
  const auto cursor = cursors_.find(next.partition);
  if (!commits_after_processing() && cursor != cursors_.end()) {
    cursor->second.done = next.position;
    commit(ctx, next.partition, cursor->second);
  }
  ctx.compute(parameters_.takes, Worked{});
}

/// A record that cannot be decoded is skipped, which violates `readable`.
void Consumer::on(Context& ctx, const Worked&) {
  enforce_poll_interval(ctx);
  const ConsumerRecord current = std::move(batch_.front());
  batch_.pop_front();
  const DecodedOrder order = decode_order(current.record, version_, parameters_.format);
  if (order.error.empty()) {
    done_.append(order.id);
    ctx.append(Done{order.id});
  } else {
    unreadable_ = {current.record.version, version_, order.error};
    ctx.count("unreadable");
  }
  if (const auto found = cursors_.find(current.partition); found != cursors_.end()) {
    Cursor& cursor = found->second;
    cursor.done = std::max(cursor.done, current.position);
    if (parameters_.commit_every == Duration{} || ctx.maybe("early_commit")) {
      commit(ctx, current.partition, cursor);
    }
  }
  if (!batch_.empty()) return process_next(ctx);
  poll(ctx);
  prefetch(ctx);
}

void Consumer::commit(Context& ctx, std::uint32_t partition, Cursor& cursor) {
  if (cursor.done == cursor.committed) return;
  cursor.committed = cursor.done;
  ctx.send(kController, Commit{generation_, partition, cursor.done.end, cursor.done.epoch});
}

}  // namespace seedbed::event_log
