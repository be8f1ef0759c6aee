// A broker or a consumer. The brokers are a Raft group, whose log has all that happens to the
// queues (command.h); whoever leads it speaks for them (broker.cpp). A consumer works on one
// message after the other (consumer.cpp).
//
// Messages between the two may be lost. A consumer says now and then what it has; what it should
// have and has not is given back, and comes again. So a message is worked on at least once.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "protocols/message_queue/parameters.h"
#include "protocols/message_queue/queues.h"
#include "protocols/message_queue/wire.h"
#include "protocols/raft/server.h"
#include "sim/base/flat_map.h"
#include "sim/base/once.h"
#include "sim/base/shared_log.h"
#include "sim/world/context.h"
#include "sim/world/latency.h"
#include "sim/world/process.h"

namespace seedbed::message_queue {

/// What a Raft server reacts to.
template <class M>
concept OfRaft = requires(raft::Server& server, Context& ctx, const Envelope& from, const M& m) {
  server.on(ctx, from, m);
}
|| requires(raft::Server& server, Context& ctx, const M& m) { server.on(ctx, m); };

class Node : public Process<Node, raft::RequestVote, raft::RequestVoteReply, raft::AppendEntries,
                            raft::AppendEntriesReply, raft::ElectionTimeout, raft::HeartbeatTimeout,
                            raft::BatchTimeout, raft::TakeSnapshot, raft::VoteSynced,
                            raft::LogSynced, kv::Reply, messages::Publish, messages::Ask, Beat,
                            BeatReply, Deliver, Settle, Tend, BeatTimeout, Worked>,
             public Queues {
 public:
  void configure(const Parameters& parameters);
  void start(Context& ctx, const Recovered& durable);

  void on(Context& ctx, const Envelope& from, const messages::Publish& m);
  void on(Context& ctx, const Envelope& from, const messages::Ask& m);

  // broker.cpp
  template <OfRaft M>
  void on(Context& ctx, const Envelope& from, const M& m) {
    if constexpr (requires { raft_.on(ctx, m); }) {
      raft_.on(ctx, m);
    } else {
      raft_.on(ctx, from, m);
    }
    catch_up(ctx);
  }
  /// The queues are made from the whole log: it is never compacted.
  void on(Context&, const raft::TakeSnapshot&) {}
  /// Nobody waits for Raft's own answers.
  void on(Context&, const kv::Reply&) {}
  void on(Context& ctx, const Envelope& from, const Beat& m);
  void on(Context& ctx, const Settle& m);
  void on(Context& ctx, const Tend&);

  // consumer.cpp
  void on(Context& ctx, const Envelope& from, const BeatReply& m);
  void on(Context& ctx, const Envelope& from, const Deliver& m);
  void on(Context& ctx, const BeatTimeout&);
  void on(Context& ctx, const Worked&);

  std::string_view role() const override {
    return !is_broker_ ? "consumer" : speaks() ? "broker" : "backup";
  }
  std::uint64_t epoch() const override { return raft_.current_term(); }
  void describe(auto& d) const {
    d("waiting", waiting())("held", is_broker_ ? held().size() : inbox_.size())(
        "done", is_broker_ ? ended().last_index() : done_.last_index());
  }

  // For invariants, measures and tests.

  /// It leads the brokers, and has seen all that was committed before it did.
  bool speaks() const {
    return is_broker_ && raft_.raft_role() == raft::Role::kLeader &&
           raft_.log().term_at(raft_.last_applied()) == raft_.current_term();
  }
  const raft::Server& replication() const { return raft_; }
  /// The queues have applied the log up to this index.
  raft::Index replayed() const { return replayed_; }
  std::uint64_t session() const { return session_; }
  /// What it has confirmed in this life.
  const SharedLog<MessageId>& confirmed() const { return confirmed_; }
  /// What a consumer has done, in all of its lives.
  const SharedLog<MessageId>& done() const { return done_; }
  /// Of a consumer: how many messages it has begun to work on in this life, and the last one.
  std::uint64_t begun() const { return begun_; }
  MessageId last_begun() const { return last_begun_; }
  /// The last message that this broker accepted from a publisher in this life.
  std::optional<MessageId> last_accepted() const { return last_accepted_; }

 protected:
  // The rules; those about queues are theirs (queues.h).

  /// A message is confirmed when it is in the queue of a majority of the brokers.
  virtual bool waits_for_the_others() const { return true; }
  /// A delivery that its consumer does not have is requeued.
  virtual bool requeues_lost_deliveries() const { return true; }
  /// What a consumer has done it still knows after a crash.
  virtual bool knows_after_a_crash() const { return true; }

 private:
  static constexpr Duration kTend = 100_ms;
  static constexpr Duration kSearch = 200_ms;  // for a broker that answers

  // broker.cpp
  void start_broker(Context& ctx, const Recovered& durable);
  std::uint64_t propose(Context& ctx, const Command& command);
  void catch_up(Context& ctx);
  void confirm(Context& ctx, std::uint64_t proposal);

  // consumer.cpp
  void start_consumer(Context& ctx, const Recovered& durable);
  void beat(Context& ctx);
  void begin_next(Context& ctx);
  Verdict work_on(Context& ctx, MessageId message);

  bool is_broker_ = false;
  NodeId broker_;  // who keeps the queues, as far as this node knows

  // A broker.
  raft::Server raft_;
  raft::Index replayed_ = 0;
  raft::Index tended_ = 0;  // The last command that a `Tend` of this leader proposed.
  std::uint64_t proposed_ = 0;
  struct Publisher {
    Address client;
    kv::RequestId id;
    MessageId message = 0;
  };
  std::map<std::uint64_t, Publisher> unconfirmed_;    // by proposal
  std::set<kv::RequestId> asked_;                     // the same, by who asked
  FlatMap<std::uint32_t, Time> heard_;                // of consumers, since this broker leads
  FlatMap<std::uint32_t, std::uint64_t> connecting_;  // consumers, to a session
  SharedLog<MessageId> confirmed_;
  std::optional<MessageId> last_accepted_;

  // A consumer.
  std::uint64_t session_ = 0;
  bool answered_ = false;  // somebody has, since its last beat
  bool connected_ = false;
  Latency takes_;
  std::deque<Deliver> inbox_;  // the first is being worked on
  Once<MessageId> seen_;
  SharedLog<MessageId> done_;
  std::uint64_t begun_ = 0;
  MessageId last_begun_ = 0;
};

}  // namespace seedbed::message_queue
