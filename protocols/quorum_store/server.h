// All servers are equal. The one that receives a request is its coordinator: it sends the read or
// write to the key's replicas and waits for R or W responses. Versions carry their causal history,
// so replicas that have diverged can be merged (sim/lib/causality/dotted.h).
//
// Only the server incarnation that opened a client's session executes that client's writes.
// Otherwise a retry, or a request that waited in a paused server, could be applied a second time
// and overwrite a later write.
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

class Server : public Process<Server, Beat, Get, Got, Put, Have, Compare, Fetch, Tick,
                              TimeToCompare, kv::Request, kv::OpenSession, tx::Request,
                              values::Request, versioned::Write, versioned::Add> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }

  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Envelope& from, const Beat&);

  // Client requests.
  void on(Context& ctx, const Envelope& from, const kv::OpenSession& m);
  void on(Context& ctx, const Envelope& from, const kv::Request& m);
  void on(Context& ctx, const Envelope& from, const versioned::Write& m);
  void on(Context& ctx, const Envelope& from, const tx::Request& m);
  void on(Context& ctx, const Envelope& from, const values::Request& m);
  void on(Context& ctx, const Envelope& from, const versioned::Add& m);

  // Messages between coordinators and replicas.
  void on(Context& ctx, const Envelope& from, const Got& m);
  void on(Context& ctx, const Envelope& from, const Have& m);
  void on(Context& ctx, const Envelope& from, const Get& m);
  void on(Context& ctx, const Envelope& from, const Put& m);
  void on(Context& ctx, const TimeToCompare&);
  void on(Context& ctx, const Envelope& from, const Compare& m);
  void on(Context& ctx, const Envelope& from, const Fetch& m);

  void describe(auto& d) const {
    d("life", incarnation_)("keys", copies_.size())("hints", hints_.size())("under_way",
                                                                            calls_.size());
  }

  // Accessors for the invariants.
  using Copies = FlatMap<Key, Copy>;
  const Parameters& parameters() const { return parameters_; }
  const Copies& copies() const { return copies_; }
  /// Whether the server has this write or a successor of it. Hints count only with sloppy quorums.
  bool knows_of(Key key, const causality::Dot& dot) const;
  std::vector<NodeId> owners_of(Key key) const;
  /// The number of anti-entropy rounds since the server started.
  std::uint32_t rounds() const { return rounds_; }

  /// The last change to a local replica.
  struct Change {
    std::uint64_t number = 0;
    Key key = 0;
  };
  const Change& changed() const { return changed_; }
  /// The last write that this server coordinated, and the versions that the write had seen.
  struct Wrote {
    Key key = 0;
    causality::Dot dot;
    bool deleted = false;
    std::vector<causality::Dot> knew;
    causality::Dots client_context;
  };
  const Wrote& wrote() const { return wrote_; }
  /// The last coordinated write that W servers have confirmed.
  const Wrote& acknowledged() const { return acknowledged_; }

 protected:
  // The rules that the guarantees depend on. Each mutant overrides one.

  /// The timestamp of a new version. A hybrid one is later than all that this server has seen.
  virtual Stamp stamp(Context& ctx) const;
  /// The versions that a write replaces: those that its writer has seen.
  virtual causality::Dots replaced(const Copy& read) const { return read.context(); }
  virtual void join(Copy& ours, const Copy& theirs) const;
  /// The number of votes that the coordinator's own replica has in a quorum.
  virtual std::uint32_t own_votes() const { return 1; }
  /// Whether a hint counts as a response of the replica that it is for.
  virtual bool is_sloppy() const { return parameters_.sloppy_quorum; }
  virtual bool writes_back() const { return parameters_.atomic; }
  virtual bool repairs() const { return true; }
  virtual Duration grace() const { return parameters_.grace; }

 private:
  friend class MemoryMatchesDisk;
  friend class QuorumsAreMet;
  friend class ReadsSeeWrites;
  friend class RepairsFinish;

  enum class Service : std::uint8_t { kKv, kTxn, kSet };
  /// A client request. Its operations run one after another, without isolation.
  struct Task {
    Address client;
    Service service = Service::kKv;
    std::vector<tx::Operation> operations;
    std::size_t done = 0;
    std::vector<Numbers> reads;
    bool refused = false;
    bool answered = false;
    bool versioned = false;   // The client merges siblings itself.
    causality::Dots context;  // The versions that the client's write replaces.
    Numbers elements;         // The union of those versions, for a set.
    Copy result;              // The versions that the last operation read or wrote.
  };
  /// One round of requests to the replicas of a key.
  struct Call {
    kv::RequestId task;
    Key key = 0;
    bool writes = false;
    bool decided = false;
    std::uint32_t ticks = 0;
    std::uint32_t votes = 0;
    FlatMap<std::uint32_t, NodeId> asked;  // Maps each server to the replica that it represents.
    ServerSet answered;                    // The servers that have responded.
    ServerSet copies;                      // The replicas that those servers represent.
    Copy copy;                             // The versions to write, merged with the responses.
    std::vector<std::pair<NodeId, std::uint64_t>> had;  // For a read: the hash of each response.
    Wrote write;
    /// What retries and hints carry. It lacks the siblings in responses, which may be hundreds.
    Copy to_write;
  };
  using Calls = std::map<std::uint64_t, Call>;
  struct Target {
    NodeId owner;
    NodeId server;  // The owner, or its fallback server.
    NodeId stands_in_for() const { return server == owner ? kNobody : owner; }
  };
  /// Versions that are stored for another server.
  struct Hint {
    Copy copy;
    std::uint64_t call = 0;  // The call that is delivering exactly these versions, or 0.
  };

  // server.cpp
  bool is_down(const Context& ctx, NodeId n) const;
  std::vector<Target> targets(const Context& ctx, Key key, bool writes) const;
  bool keeps(NodeId n, Key key) const;
  void serve(Context& ctx, const Envelope& from, const kv::Request& m,
             const causality::Dots& context);
  bool is_unavailable(const Context& ctx, const Task& task) const;

  // coordinator.cpp
  void accept(Context& ctx, const kv::RequestId& id, std::uint64_t lowest_open, const Task& task);
  void proceed(Context& ctx, const kv::RequestId& id);
  static void apply(const Task& task, Numbers& numbers);
  bool writes_without_reading(const Task& task) const;
  void answer(Context& ctx, const kv::RequestId& id, const Task& task) const;
  void read(Context& ctx, const kv::RequestId& id, Key key);
  void write(Context& ctx, const kv::RequestId& id, const Copy& known, Content content);
  void begin(Context& ctx, Call call);
  static void keep_random_subset(Context& ctx, std::vector<Target>& targets, std::size_t wanted);
  void ask(Context& ctx, std::uint64_t number, Call& call);
  bool is_wanted(const Call& call, NodeId from) const;
  void vote(Context& ctx, std::uint64_t number, NodeId from, std::uint32_t votes);
  void decide(Context& ctx, const Call& call);
  void finish(Context& ctx, const Call& call);
  void retry_calls(Context& ctx);

  // replica.cpp
  void take(Context& ctx, const Put& m);
  void store_hint(Context& ctx, NodeId owner, Key key, const Copy& copy);
  void keep(Key key, const Copy& copy, NodeId stands_in_for);
  Copy held(Key key) const;
  void observe_stamps(const Copy& copy);
  void hand_over(Context& ctx);
  void purge_expired(Context& ctx);
  bool is_in_branch(Branch branch, Key key, NodeId other) const;
  std::vector<Key> keys_in(Branch branch, NodeId other) const;
  Hashes children_of(Branch branch, NodeId other) const;
  void send_all(Context& ctx, NodeId to, Branch branch) const;

  Parameters parameters_;
  std::uint32_t servers_ = 0;
  hashing::HashRing ring_{{.points = 16}};
  causality::Member incarnation_ = 0;  // Unique across all servers and restarts.
  std::vector<Time> heard_;

  Copies copies_;
  std::map<std::pair<NodeId, Key>, Hint> hints_;  // Indexed by owner and key.
  Stamp latest_;                                  // The latest timestamp seen.
  Stamp latest_own_;                              // The latest timestamp assigned.
  std::uint32_t rounds_ = 0;

  std::map<kv::RequestId, Task> tasks_;
  FlatMap<std::uint32_t, std::uint64_t> lowest_open_;  // Indexed by client.
  Calls calls_;
  std::uint64_t last_call_ = 0;
  FlatMap<Key, std::uint64_t> written_;  // The number of writes coordinated in this incarnation.

  Change changed_;
  Wrote wrote_;
  Wrote acknowledged_;
  SEEDBED_IDENTITY(18);
};

}  // namespace seedbed::quorum_store
