// The monitor, n1, which detects a failed leader and promotes a follower. It assumes that an
// unresponsive leader may still be running.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "protocols/replication/messages.h"
#include "protocols/replication/parameters.h"
#include "sim/world/context.h"
#include "sim/world/process.h"

namespace seedbed::replication {

class Monitor : public Process<Monitor, Alive, Tick, kv::Request> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }
  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Envelope& from, const Alive& m);
  void on(Context& ctx, const Envelope& from, const kv::Request& m) {
    ctx.reply(from, kv::Reply{m.id, kv::Outcome::kRedirected, kv::kNil, leader_});
  }

  std::string_view role() const override { return name_of(Role::kMonitor); }
  Epoch epoch() const override { return epoch_; }
  void describe(auto& d) const {
    d("role", Role::kMonitor)("epoch", epoch_)("leader", leader_)("last", Position{})("commit", 0);
  }
  const Parameters& parameters() const { return parameters_; }
  /// The servers that are out of the in-sync set.
  const Excused& excused() const { return excused_; }

 protected:
  // The rules that safety depends on. Each mutant overrides one.

  /// The number of servers that must respond before the monitor chooses a leader.
  virtual std::uint32_t failover_quorum() const;
  /// Whether a server counts towards that quorum. An excused one may lack acknowledged writes.
  virtual bool counts(NodeId n) const { return excused_.in[n.value] == 0; }
  virtual bool is_better(const Position& a, const Position& b) const { return a > b; }

 private:
  friend class BeliefsAreTrue;
  friend class CaughtUp;

  void begin_epoch(Context& ctx);
  void choose(Context& ctx);
  void excuse_unresponsive(Context& ctx);
  void note_excused(Context& ctx, NodeId n, Epoch epoch);

  Parameters parameters_;
  std::uint32_t servers_ = 0;  // It includes the monitor.
  Epoch epoch_ = 0;
  NodeId leader_;                      // kNobody during a failover.
  std::vector<Time> heard_;            // The time of each server's last response.
  std::map<NodeId, Position> offers_;  // The log positions reported in a failover.
  Excused excused_;
  SEEDBED_IDENTITY(7);
};

}  // namespace seedbed::replication
