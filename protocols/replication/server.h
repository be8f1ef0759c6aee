// Leader, followers, and the monitor that names the leader. n1 is the monitor; it assumes nothing
// but that a leader which it does not hear of may still lead. All others have a copy of the store.
//
// A write is acknowledged when the leader and as many followers as it waits for have it on their
// disks: k + 1 of the S servers. The monitor hears S - k of them before it names the next leader,
// so one of those has it; and they follow no older leader any more.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "protocols/replication/parameters.h"
#include "protocols/replication/wire.h"
#include "sim/interfaces/kv_store.h"
#include "sim/world/context.h"
#include "sim/world/pending.h"
#include "sim/world/process.h"

namespace seedbed::replication {

enum class Role : std::uint8_t { kFollower, kLeader, kMonitor };
constexpr std::string_view name_of(Role r) {
  constexpr std::string_view kNames[] = {"follower", "leader", "monitor"};
  return kNames[static_cast<std::uint8_t>(r)];
}

class Server : public Process<Server, Beat, Alive, Ship, Have, Forward, HowFar, ThisFar, Tick,
                              Written, kv::Request, Excuse> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }

  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Envelope& from, const Beat& m);
  void on(Context& ctx, const Envelope& from, const Alive& m);
  void on(Context& ctx, const Envelope& from, const Ship& m);
  void on(Context& ctx, const Envelope& from, const Have& m);
  void on(Context& ctx, const Written& m);
  void on(Context& ctx, const Excuse& m);
  void on(Context& ctx, const Envelope& from, const kv::Request& m);
  void on(Context& ctx, const Forward& m);
  void on(Context& ctx, const Envelope& from, const HowFar& m);
  void on(Context& ctx, const ThisFar& m);

  std::string_view role() const { return name_of(place()); }
  Epoch epoch() const { return epoch_; }
  void describe(auto& d) const {
    d("role", place())("epoch", epoch_)("leader", leader_)("last", last())("commit", commit_);
  }

  // For the checks.
  const Parameters& parameters() const { return parameters_; }
  bool leads() const { return leads_; }
  const SharedLog<Entry>& log() const { return log_; }
  /// As a leader: up to here everything was acknowledged by as many as it waits for.
  Index guaranteed() const { return guaranteed_; }
  Index commit() const { return commit_; }
  /// As a follower: what it last told a leader that it has.
  const Position& confirmed() const { return confirmed_; }
  /// As a leader: all that an older one may have acknowledged is safe, so it can acknowledge more.
  bool serves() const { return leads_ && commit_ >= opening_; }
  /// As a leader: the first entry of its epoch.
  Index opening() const { return opening_; }
  /// As a leader: how many heartbeats it has sent.
  std::uint64_t beats() const { return beats_; }
  /// As the monitor.
  const Excused& excused() const { return excused_; }

 protected:
  // The rules that safety rests on; a mutant breaks one.

  /// How many followers must have a write before it is acknowledged.
  virtual std::uint32_t followers_to_wait_for() const { return followers_wanted(); }
  /// How many servers the monitor must hear before it names a leader.
  virtual std::uint32_t servers_to_hear() const;
  /// Whether this one counts among them: who was excused may lack what was acknowledged.
  virtual bool counts(NodeId n) const { return excused_.in[n.value] == 0; }
  virtual bool is_better(const Position& a, const Position& b) const { return a > b; }
  virtual bool follows(Epoch epoch) const { return epoch >= epoch_; }
  virtual bool gives_up_its_own(Index) const { return true; }
  virtual bool asks_whether_it_leads() const { return true; }
  virtual bool helps_who_lags() const { return true; }

  std::uint32_t followers_wanted() const;

 private:
  friend class BeliefsAreTrue;
  friend class CaughtUp;

  Role place() const {
    return is_monitor_ ? Role::kMonitor : leads_ ? Role::kLeader : Role::kFollower;
  }
  struct Follower {
    Index confirmed = 0;  // its log is ours up to there
    Index base = 0;       // and may be up to there
    Index sent = 0;
    std::uint64_t round = 0;  // the last that it has answered
    bool excused = false;
  };
  struct Waiting {
    Index index = 0;
    NodeId client;
  };
  /// A read, or a follower that has one to answer.
  struct Question {
    std::uint64_t round = 0;
    Index index = 0;
    kv::Request request;
    NodeId follower;  // nobody: it is answered here
    Time started;     // of that follower
  };

  // monitor.cpp
  void watch(Context& ctx);
  void begin_epoch(Context& ctx);
  void choose(Context& ctx);
  void excuse_the_silent(Context& ctx);
  void note_excused(Context& ctx, NodeId n, Epoch epoch);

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
  void ask_followers(Context& ctx, const kv::Request& m, NodeId follower, Time started = {});
  void answer_questions(Context& ctx);
  void answer_delayed(Context& ctx);

  Parameters parameters_;
  bool is_monitor_ = false;
  std::uint32_t servers_ = 0;  // with the monitor
  Epoch epoch_ = 0;            // the last that it knows of
  NodeId leader_;              // in it

  // The monitor.
  std::vector<Time> heard_;            // of each server
  std::map<NodeId, Position> offers_;  // of those that follow nobody any more
  Excused excused_;

  // Every other server.
  SharedLog<Entry> log_;
  Index commit_ = 0;
  kv::Store store_;  // what the log makes up to there
  Position confirmed_;
  Time started_;
  bool has_caught_up_ = false;                  // with what it had applied before it last started
  std::map<kv::RequestId, kv::Request> asked_;  // reads whose place we have asked for
  std::set<kv::RequestId> handed_on_;           // writes of our clients, to the leader
  std::map<kv::RequestId, std::pair<Index, kv::Request>> delayed_;  // and that wait for it

  // The leader.
  bool leads_ = false;
  std::vector<Follower> followers_;  // by node id
  Pending<Waiting> waiting_;
  Pending<Question> questions_;
  Index written_ = 0;  // on its own disk
  Index guaranteed_ = 0;
  Index opening_ = 0;  // where its epoch begins; all before may have been acknowledged
  std::uint64_t round_ = 0;
  std::uint64_t beats_ = 0;
  std::optional<Time> waits_since_;  // for its followers
  bool alone_ = false;
};

}  // namespace seedbed::replication
