// A server that tells all others what its clients broadcast, and delivers what it is told in one of
// four orders: as it comes; as each sender sent it; causally, by vector clocks (Birman, Schiper and
// Stephenson 1991); or in one order for everybody, by Lamport clocks (Lamport 1978).
//
// Every message that a server has is on its disk, with the clocks of that moment, so a crash sets
// no clock back. Servers say now and then what they have, and whoever has more sends it again.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "protocols/logical_clocks/parameters.h"
#include "protocols/logical_clocks/wire.h"
#include "sim/base/flat_map.h"
#include "sim/causality/hybrid_clock.h"
#include "sim/causality/lamport_clock.h"
#include "sim/world/context.h"
#include "sim/world/process.h"

namespace seedbed::logical_clocks {

/// A set of messages: how many of each sender without a gap, and those beyond one.
struct Known {
  VersionVector counts;
  std::set<Dot> beyond;

  bool has(const Dot& id) const { return counts.covers(id) || beyond.contains(id); }
  void insert(const Dot& id);
  /// All that came before this message, as its vector has it.
  bool has_causes_of(const Message& m) const;
};

class Server : public Process<Server, broadcast::Request, Message, Have, Written, Tick> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }

  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Envelope& from, const broadcast::Request& m);
  void on(Context& ctx, const Message& m);
  void on(Context& ctx, const Envelope& from, const Have& m);
  void on(Context& ctx, const Written& m);
  void on(Context& ctx, const Tick&);

  void describe(auto& d) const {
    d("delivered", delivered_.size())("held", held_.size())("lamport", lamport_.time)("early",
                                                                                      early_);
  }

  // For checks and measures.

  const Parameters& parameters() const { return parameters_; }
  const std::map<Dot, Message>& messages() const { return messages_; }
  /// In the order of their delivery.
  const std::vector<Dot>& delivered() const { return delivered_; }
  /// Counts messages that came or were sent in this life. The last of them, and the clocks then.
  std::uint64_t events() const { return events_; }
  const Dot& last() const { return last_; }
  Stamps now() const { return {lamport_.time, hybrid_.stamp}; }
  /// What the wall clock showed when it was last read.
  std::uint64_t wall() const { return wall_; }
  std::uint64_t early() const { return early_; }
  Duration waited() const { return waited_; }
  /// Messages that were sent for its own broadcasts and in answer to others', but for repetitions.
  std::uint64_t sent() const { return sent_; }

 protected:
  // The rules that a mutant breaks.

  /// A message moves the Lamport clock beyond the time at which it was sent.
  virtual std::uint64_t lamport_after(std::uint64_t own, std::uint64_t sent) const;
  /// A hybrid clock counts beside the wall time, not in it.
  virtual std::uint64_t hybrid_after(std::uint64_t own, std::uint64_t sent,
                                     std::uint64_t wall) const;
  /// What came before the next message: what was delivered, and what was sent from here.
  virtual VersionVector causes() const { return vector_; }
  /// After a crash a server knows how many messages it has sent.
  virtual bool knows_its_count() const { return true; }
  virtual bool has_all_before(const Message& m) const;
  /// No message will come any more that is earlier.
  virtual bool is_the_next_of_all(const Message& m) const;

  const std::set<Dot>& held() const { return held_; }

 private:
  friend class BeliefsAreTrue;

  static constexpr std::uint64_t kMostAtOnce = 100;
  static constexpr Duration kLongestPause = 5_s;

  void take(const Message& m, const Stamps& now);
  void write(Context& ctx, const Message& m);
  void deliver_all_due(Time now);
  bool is_due(const Message& m) const;
  void deliver(const Message& m);
  void send_missing(Context& ctx, NodeId to, const VersionVector& its);
  std::uint64_t read_wall(const Context& ctx);

  Parameters parameters_;
  std::uint32_t self_ = 0;
  std::uint32_t servers_ = 0;

  causality::LamportClock lamport_;
  causality::HybridClock hybrid_;
  VersionVector vector_;
  std::uint64_t wall_ = 0;

  std::map<Dot, Message> messages_;
  Known known_;
  VersionVector settled_;  // what it had a beat ago: who lacks that will not get it by itself
  std::set<Dot> held_;     // until they may be delivered
  std::set<Dot> unwritten_;
  std::map<Dot, Time> came_;
  Known done_;  // what was delivered
  std::vector<Dot> delivered_;
  FlatMap<std::uint32_t, std::uint64_t> passed_;  // by server: it sends nothing any more up to then
  std::set<broadcast::Value> own_;
  /// What a server was sent again. While that has not come, pauses double: a slow link has a queue.
  struct Repeated {
    VersionVector up_to;
    Duration pause;
    Time next;
  };
  FlatMap<std::uint32_t, Repeated> repeated_;

  std::uint64_t events_ = 0;
  Dot last_;
  std::uint64_t early_ = 0;
  Duration waited_;
  std::uint64_t sent_ = 0;
};

}  // namespace seedbed::logical_clocks
