// A consumer. It keeps a session with the leading broker, and processes one message at a time.
#pragma once

#include <cstdint>
#include <deque>
#include <string_view>

#include "protocols/message_queue/parameters.h"
#include "protocols/message_queue/wire.h"
#include "sim/base/shared_log.h"
#include "sim/lib/once.h"
#include "sim/world/context.h"
#include "sim/world/latency.h"

namespace seedbed::message_queue {

class Consumer : public Process<Consumer, messages::Publish, messages::Ask, BeatReply, Closed,
                                Deliver, BeatTimeout, Worked> {
 public:
  void configure(const Parameters& parameters);
  void start(Context& ctx, const Recovered& durable);

  void on(Context& ctx, const Envelope& from, const messages::Publish& m);
  void on(Context& ctx, const Envelope& from, const messages::Ask& m);
  void on(Context& ctx, const Envelope& from, const BeatReply& m);
  void on(Context& ctx, const Closed& m);
  void on(Context& ctx, const Envelope& from, const Deliver& m);
  void on(Context& ctx, const BeatTimeout&);
  void on(Context& ctx, const Worked&);

  std::string_view role() const override { return "consumer"; }
  /// It has the same fields as a broker, so that a temporal property can range over all nodes.
  void describe(auto& d) const {
    d("waiting", 0)("held", inbox_.size())("done", done_.size())("dead", 0);
  }

  // For invariants, measures and tests.

  const Parameters& parameters() const { return parameters_; }
  std::uint64_t session() const { return session_; }
  /// The messages that this consumer has processed, including those before its last restart.
  const SharedLog<MessageId>& done() const { return done_; }
  /// The number of messages that this consumer has begun to process since it started.
  std::uint64_t begun() const { return begun_; }
  MessageId last_begun() const { return last_begun_; }
  /// The delivery that this consumer is processing, or null.
  const Deliver* in_progress() const { return inbox_.empty() ? nullptr : &inbox_.front(); }

 protected:
  /// A consumer recovers the ids of its processed messages after a crash.
  virtual bool recovers_processed_ids() const { return true; }

 private:
  static constexpr Duration kSearchInterval = 200_ms;  // While a consumer looks for the leader.

  void send_heartbeat(Context& ctx);
  void reopen(Context& ctx);
  void begin_next(Context& ctx);
  Verdict process(Context& ctx, MessageId message);

  Parameters parameters_;
  NodeId broker_;  // The broker that it believes to be the leader.
  std::uint64_t session_ = 0;
  bool answered_ = false;  // A broker has responded since the last heartbeat.
  bool connected_ = false;
  bool closed_ = false;  // The broker has closed `session_`.
  Latency processing_time_;
  std::deque<Deliver> inbox_;        // The first delivery is being processed.
  std::deque<std::uint64_t> holds_;  // The numbers of those deliveries, sorted.
  Once<MessageId> seen_;
  SharedLog<MessageId> done_;
  std::uint64_t begun_ = 0;
  MessageId last_begun_ = 0;
};

}  // namespace seedbed::message_queue
