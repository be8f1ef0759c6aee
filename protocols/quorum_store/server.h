// All servers are alike. Whoever is asked coordinates: it sends a read or a write to the servers
// that keep the key, and waits for R or W of them. What they have are versions with their history,
// so copies that went apart can be joined again (sim/causality/dotted.h).
//
// A write is carried out by one server only, the one that gave its client the session, and in one
// life of that server: a request that is asked again, or that waited in a paused server, would
// otherwise be written anew, and later than what replaced it.
#pragma once

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "protocols/quorum_store/parameters.h"
#include "protocols/quorum_store/wire.h"
#include "sim/base/flat_map.h"
#include "sim/base/server_set.h"
#include "sim/hashing/hash_ring.h"
#include "sim/interfaces/kv.h"
#include "sim/interfaces/txn.h"
#include "sim/interfaces/values.h"
#include "sim/world/context.h"
#include "sim/world/process.h"

namespace seedbed::quorum_store {

class Server
    : public Process<Server, Beat, Get, Got, Put, Have, Compare, Fetch, Tick, TimeToCompare,
                     kv::Request, kv::OpenSession, tx::Request, values::Request> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }

  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Envelope& from, const Beat&);

  // What clients ask for.
  void on(Context& ctx, const Envelope& from, const kv::OpenSession& m);
  void on(Context& ctx, const Envelope& from, const kv::Request& m);
  void on(Context& ctx, const Envelope& from, const tx::Request& m);
  void on(Context& ctx, const Envelope& from, const values::Request& m);

  // Who coordinates, and who keeps a copy.
  void on(Context& ctx, const Envelope& from, const Got& m);
  void on(Context& ctx, const Envelope& from, const Have& m);
  void on(Context& ctx, const Envelope& from, const Get& m);
  void on(Context& ctx, const Envelope& from, const Put& m);
  void on(Context& ctx, const TimeToCompare&);
  void on(Context& ctx, const Envelope& from, const Compare& m);
  void on(Context& ctx, const Envelope& from, const Fetch& m);

  void describe(auto& d) const {
    d("life", life_)("keys", copies_.size())("hints", hints_.size())("under_way", calls_.size());
  }

  // For the checks.
  using Copies = FlatMap<Key, Copy>;
  const Parameters& parameters() const { return parameters_; }
  const Copies& copies() const { return copies_; }
  /// What it keeps of the key, for itself or for others.
  bool knows_of(Key key, const causality::Dot& dot) const;
  std::vector<NodeId> owners_of(Key key) const;
  /// How often it has compared its copies with others.
  std::uint32_t rounds() const { return rounds_; }

  /// The last copy that changed here.
  struct Change {
    std::uint64_t number = 0;
    Key key = 0;
  };
  const Change& changed() const { return changed_; }
  /// The last write that it coordinated, and the versions that it knew of then.
  struct Wrote {
    Key key = 0;
    causality::Dot dot;
    bool deleted = false;
    std::vector<causality::Dot> knew;
  };
  const Wrote& wrote() const { return wrote_; }
  /// The last of those that W servers have.
  const Wrote& acknowledged() const { return acknowledged_; }

 protected:
  // The rules that the promises rest on; a mutant breaks one.

  /// Later than all that this server has heard of, whatever its clock says.
  virtual Stamp stamp(Context& ctx) const;
  /// What the writer knew of, and its version replaces.
  virtual causality::Dots replaced(const Copy& read) const { return read.context(); }
  virtual void join(Copy& ours, const Copy& theirs) const;
  /// For how many its own copy counts.
  virtual std::uint32_t own_votes() const { return 1; }
  virtual bool writes_back() const { return parameters_.atomic; }
  virtual bool repairs() const { return true; }
  virtual Duration grace() const { return parameters_.grace; }

 private:
  friend class MemoryMatchesDisk;
  friend class QuorumsAreMet;
  friend class ReadsSeeWrites;
  friend class RepairsFinish;

  enum class Service : std::uint8_t { kKv, kTxn, kSet };
  /// What a client has asked for: each operation by itself, one after the other.
  struct Task {
    Address client;
    Service service = Service::kKv;
    std::vector<tx::Operation> operations;
    std::size_t done = 0;
    std::vector<Numbers> reads;
    bool refused = false;
    bool answered = false;
  };
  /// One question to the servers that keep a key.
  struct Call {
    kv::RequestId task;
    Key key = 0;
    bool writes = false;
    bool decided = false;
    std::uint32_t ticks = 0;
    std::uint32_t votes = 0;
    FlatMap<std::uint32_t, NodeId> asked;  // by server: whose copy it answers for
    ServerSet answered;                    // who has,
    ServerSet copies;                      // and for whose copy
    Copy copy;                             // to be written; or what the answers make together
    std::vector<std::pair<NodeId, std::uint64_t>> had;  // of a read: which versions
    Wrote write;
  };
  using Calls = std::map<std::uint64_t, Call>;
  struct Target {
    NodeId owner;
    NodeId server;  // it, or who stands in for it
    NodeId stands_in_for() const { return server == owner ? kNobody : owner; }
  };
  /// What somebody else should have.
  struct Hint {
    Copy copy;
    std::uint64_t call = 0;  // in which it was handed over, as it is now
  };

  // server.cpp
  bool is_down(const Context& ctx, NodeId n) const;
  std::vector<Target> targets(const Context& ctx, Key key, bool writes) const;
  bool keeps(NodeId n, Key key) const;

  // coordinator.cpp
  void accept(Context& ctx, const kv::RequestId& id, std::uint64_t lowest_open, const Task& task);
  void proceed(Context& ctx, const kv::RequestId& id);
  void answer(Context& ctx, const kv::RequestId& id, const Task& task) const;
  void read(Context& ctx, const kv::RequestId& id, Key key);
  void write(Context& ctx, const kv::RequestId& id, const Copy& known, Content content);
  void begin(Context& ctx, Call call);
  static void leave_out_some(Context& ctx, std::vector<Target>& targets, std::size_t wanted);
  void ask(Context& ctx, std::uint64_t number, Call& call);
  bool is_wanted(const Call& call, NodeId from) const;
  void vote(Context& ctx, std::uint64_t number, NodeId from, std::uint32_t votes);
  void decide(Context& ctx, const Call& call);
  void finish(Context& ctx, const Call& call);
  void call_again(Context& ctx);

  // replica.cpp
  void take(Context& ctx, const Put& m);
  void keep(Key key, const Copy& copy, NodeId stands_in_for);
  Copy held(Key key) const;
  void hear(const Copy& copy);
  void hand_over(Context& ctx);
  void bury(Context& ctx);
  bool lies_on(Branch branch, Key key, NodeId other) const;
  std::vector<Key> keys_on(Branch branch, NodeId other) const;
  Hashes children_of(Branch branch, NodeId other) const;
  void send_all(Context& ctx, NodeId to, Branch branch) const;

  Parameters parameters_;
  std::uint32_t servers_ = 0;
  hashing::HashRing ring_{{.points = 16}};
  causality::Member life_ = 0;  // with the server's number in it: no other life has the same
  std::vector<Time> heard_;

  Copies copies_;
  std::map<std::pair<NodeId, Key>, Hint> hints_;  // for whom, of which key
  Stamp latest_;                                  // that it has heard of
  std::uint32_t rounds_ = 0;

  std::map<kv::RequestId, Task> tasks_;
  FlatMap<std::uint32_t, std::uint64_t> lowest_open_;  // of each client
  Calls calls_;
  std::uint64_t last_call_ = 0;
  FlatMap<Key, std::uint64_t> written_;  // in this life: its own events

  Change changed_;
  Wrote wrote_;
  Wrote acknowledged_;
};

}  // namespace seedbed::quorum_store
