#include "protocols/message_queue/consumer.h"

#include <algorithm>
#include <utility>

#include "protocols/message_queue/fault_points.h"

namespace seedbed::message_queue {

void Consumer::configure(const Parameters& parameters) {
  parameters_ = parameters;
  processing_time_ = parameters.varies ? Latency::exponential(parameters.takes)
                                       : Latency::constant(parameters.takes);
}

void Consumer::on(Context& ctx, const Envelope& from, const messages::Publish& m) {
  ctx.reply(from, messages::Published{m.id, messages::Outcome::kRedirected, broker_});
}

/// Lists the messages that it has processed.
void Consumer::on(Context& ctx, const Envelope& from, const messages::Ask& m) {
  messages::Told told{m.id, {}};
  for (std::uint64_t i = 1; i <= done_.last_index(); ++i) told.messages.push_back(done_[i]);
  ctx.reply(from, std::move(told));
}

void Consumer::start(Context& ctx, const Recovered& durable) {
  if (durable.damaged()) return ctx.halt();
  const SharedLog<Done> log = durable.log<Done>();
  for (auto i = log.first_index(); i <= log.last_index(); ++i) {
    done_.append(log[i].message);
    if (recovers_processed_ids()) seen_.first(log[i].message);
  }
  broker_ = {1};
  reopen(ctx);
  ctx.after(kSearchInterval, BeatTimeout{});
}

/// The session id is random, so that it differs from the ids used before a restart.
void Consumer::reopen(Context& ctx) {
  session_ = ctx.rng().next() >> 1;
  closed_ = false;
  send_heartbeat(ctx);
}

void Consumer::send_heartbeat(Context& ctx) {
  ctx.send(broker_, Beat{session_, {holds_.begin(), holds_.end()}});
}

/// If the broker has not responded, the consumer tries the next one.
void Consumer::on(Context& ctx, const BeatTimeout&) {
  if (!std::exchange(answered_, false)) {
    broker_ = {broker_.value % parameters().brokers + 1};
    connected_ = false;
  }
  send_heartbeat(ctx);
  ctx.after(connected_ ? parameters().silence / 4 : kSearchInterval, BeatTimeout{});
}

void Consumer::on(Context&, const Envelope& from, const BeatReply& m) {
  if (m.session != session_ || m.broker == kNobody) return;
  broker_ = m.broker;
  answered_ = true;
  connected_ = m.broker == from.from.node;
}

/// Prefetched messages are discarded. A message that is being processed cannot be interrupted, so
/// the consumer finishes it before it opens a new session.
void Consumer::on(Context& ctx, const Closed& m) {
  if (m.session != session_) return;
  if (inbox_.empty()) return reopen(ctx);
  closed_ = true;
  inbox_.resize(1);
  holds_ = {inbox_.front().number};
}

void Consumer::on(Context& ctx, const Envelope& from, const Deliver& m) {
  if (m.session != session_ || closed_) return;
  const auto place = std::ranges::lower_bound(holds_, m.number);
  if (place != holds_.end() && *place == m.number) return;
  holds_.insert(place, m.number);
  broker_ = from.from.node;
  inbox_.push_back(m);
  if (inbox_.size() == 1) begin_next(ctx);
}

void Consumer::begin_next(Context& ctx) {
  const Deliver& next = inbox_.front();
  ++begun_;
  last_begun_ = next.message;
  ctx.compute(processing_time_.draw(ctx.draw("takes", next.message)), Worked{});
}

/// The acknowledgement is sent only after the effect is durable.
void Consumer::on(Context& ctx, const Worked&) {
  const Deliver message = inbox_.front();
  inbox_.pop_front();
  holds_.erase(std::ranges::lower_bound(holds_, message.number));
  const Verdict verdict = process(ctx, message.message);
  ctx.send(broker_, Settle{message.number, verdict});
  if (closed_) reopen(ctx);
  if (!inbox_.empty()) begin_next(ctx);
}

Verdict Consumer::process(Context& ctx, MessageId message) {
  if (decide(ctx.draw("poison", message), parameters().poison)) return Verdict::kReturned;
  if (ctx.maybe(fault_points::kReject)) return Verdict::kRejected;
  if (ctx.maybe(fault_points::kGiveBack)) return Verdict::kReturned;
  if (parameters().once && !seen_.first(message)) {
    ctx.count("repeated");
    return Verdict::kDone;
  }
  done_.append(message);
  ctx.append(Done{message});
  return Verdict::kDone;
}

}  // namespace seedbed::message_queue
