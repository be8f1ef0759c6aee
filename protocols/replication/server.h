// A replica, which is the leader or a follower. The monitor (monitor.h) chooses the leader.
//
// A write is acknowledged when the leader and k followers have it on disk: k + 1 of the S replicas.
// Before a failover, S - k replicas must respond to the monitor. One of them has the write, and
// they all reject older leaders, so the old leader can no longer find k followers.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "protocols/replication/messages.h"
#include "protocols/replication/parameters.h"
#include "sim/interfaces/kv_store.h"
#include "sim/protocol/log_view.h"
#include "sim/world/context.h"
#include "sim/world/pending.h"
#include "sim/world/process.h"

namespace seedbed::replication {

class Server : public Process<Server, Beat, Ship, ShipReply, Forward, ReadIndex, ReadIndexReply,
                              Tick, Written, kv::Request, Excuse>,
               public ShowsLog {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }

  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Envelope& from, const Beat& m);
  void on(Context& ctx, const Envelope& from, const Ship& m);
  void on(Context& ctx, const Envelope& from, const ShipReply& m);
  void on(Context& ctx, const Written& m);
  void on(Context& ctx, const Excuse& m);
  void on(Context& ctx, const Envelope& from, const kv::Request& m);
  void on(Context& ctx, const Forward& m);
  void on(Context& ctx, const Envelope& from, const ReadIndex& m);
  void on(Context& ctx, const ReadIndexReply& m);

  std::string_view role() const override { return name_of(place()); }
  Epoch epoch() const override { return epoch_; }
  LogView log_view() const override {
    return view_of(log_, commit_, [](const Entry& e) { return LogView::Entry{e.epoch, e.epoch}; });
  }
  void describe(auto& d) const {
    d("role", place())("epoch", epoch_)("leader", leader_)("last", last())("commit", commit_);
  }

  // Accessors for the invariants.
  const Parameters& parameters() const { return parameters_; }
  bool leads() const { return leads_; }
  const SharedLog<Entry>& log() const { return log_; }
  /// On a leader: the last index that the required number of followers have confirmed.
  Index guaranteed() const { return guaranteed_; }
  Index commit() const { return commit_; }
  /// On a follower: the last position that it confirmed to a leader.
  const Position& confirmed() const { return confirmed_; }
  /// Whether this is a leader that has committed the first entry of its epoch.
  bool serves() const { return leads_ && commit_ >= opening_; }
  /// On a leader: the index of the first entry of its epoch.
  Index opening() const { return opening_; }
  /// On a leader: the number of heartbeats sent.
  std::uint64_t beats() const { return beats_; }

 protected:
  // The rules that safety depends on. Each mutant overrides one.

  /// The number of followers that must have a write before it is acknowledged.
  virtual std::uint32_t followers_to_wait_for() const {
    return followers_wanted(parameters_, servers_);
  }
  virtual bool follows(Epoch epoch) const { return epoch >= epoch_; }
  virtual bool truncates_conflicts(Index) const { return true; }
  virtual bool confirms_leadership() const { return true; }
  virtual bool resends_missing() const { return true; }

 private:
  friend class BeliefsAreTrue;
  friend class CaughtUp;

  Role place() const { return leads_ ? Role::kLeader : Role::kFollower; }
  struct Follower {
    Index confirmed = 0;  // Its log matches the leader's up to this index.
    Index base = 0;       // Its log may match up to this index.
    Index sent = 0;
    std::uint64_t round = 0;  // The last round that it has confirmed.
    bool excused = false;
  };
  struct Waiting {
    Index index = 0;
    NodeId client;
  };
  /// A read that waits for the leader to confirm its leadership.
  struct PendingRead {
    std::uint64_t round = 0;
    Index index = 0;
    kv::Request request;
    NodeId follower;  // The follower that serves it, or kNobody for the leader.
    Time started;     // The start time of that follower.
  };

  // leader.cpp
  void lead(Context& ctx);
  void step_down(Context& ctx);
  void write(Context& ctx, const kv::Request& m, NodeId client);
  void append(Context& ctx, const kv::Request& request);
  bool is_in_progress(const kv::RequestId& id) const;
  void ship(Context& ctx, NodeId to);
  void ship_to_all(Context& ctx);
  void advance(Context& ctx);
  void acknowledge(Context& ctx, Index index);
  bool has_fallen_back(const Context& ctx);
  template <class Number>
  std::uint64_t reached(Number number, std::uint32_t followers) const;

  // server.cpp
  Position last() const { return position(log_.last_index()); }
  Position position(Index index) const {
    return index == 0 ? Position{} : Position{log_[index].epoch, index};
  }
  void promise(Context& ctx, Epoch epoch);
  void put(Context& ctx, Index index, const Entries& entries, std::size_t i);
  void cut(Context& ctx, Index index);
  void commit_to(Context& ctx, Index index);

  // reads.cpp
  NodeId replica_of(Context& ctx, NodeId client) const;
  void read(Context& ctx, const kv::Request& m);
  void write_for_client(Context& ctx, const kv::Request& m);
  void answer_read(Context& ctx, const kv::Request& m);
  void confirm_leadership(Context& ctx, const kv::Request& m, NodeId follower, Time started = {});
  void answer_pending_reads(Context& ctx);
  void answer_delayed(Context& ctx);

  Parameters parameters_;
  std::uint32_t servers_ = 0;  // It includes the monitor.
  Epoch epoch_ = 0;            // The latest known epoch.
  NodeId leader_;              // The leader of that epoch.

  SharedLog<Entry> log_;
  Index commit_ = 0;
  kv::Store store_;  // The result of the log up to `commit_`.
  Position confirmed_;
  Time started_;
  /// It has reapplied all that it had before a restart.
  bool has_caught_up_ = false;
  std::map<kv::RequestId, kv::Request> asked_;  // Reads that wait for their read index.
  std::set<kv::RequestId> forwarded_;           // Client writes that were forwarded to the leader.
  std::map<kv::RequestId, std::pair<Index, kv::Request>> delayed_;  // Reads that wait for the log.

  // State of the leader.
  bool leads_ = false;
  std::vector<Follower> followers_;  // Indexed by node id.
  Pending<Waiting> waiting_;
  Pending<PendingRead> pending_reads_;
  Index written_ = 0;  // The last index on its own disk.
  Index guaranteed_ = 0;
  Index opening_ = 0;  // The first entry of its epoch. Earlier ones may have been acknowledged.
  std::uint64_t round_ = 0;
  std::uint64_t beats_ = 0;
  std::optional<Time> waits_since_;  // When it began to wait for its followers.
  bool alone_ = false;
  SEEDBED_IDENTITY(24);
};

}  // namespace seedbed::replication
