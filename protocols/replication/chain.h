// Chain replication (van Renesse and Schneider 2004): a write goes from the head of a chain to its
// tail, which answers it, and all reads. The monitor, n1, takes out who fails, and adds who comes
// back at the tail. What is passed on may be lost with its receiver, so whoever has a new successor
// goes on from what that one has:
//
//   monitor --1 Chain--> S+ --2 Here--> monitor --3 Has--> S- --4 Pass--> S+        (figure 3)
//
// The paper's servers stop when they fail. Here one that is cut off lives on, and may not know that
// it is out; so a tail asks the monitor, before it answers a read, whether it still is one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "protocols/replication/parameters.h"
#include "protocols/replication/wire.h"
#include "sim/interfaces/kv_store.h"
#include "sim/world/context.h"
#include "sim/world/pending.h"
#include "sim/world/process.h"

namespace seedbed::replication {

enum class Place : std::uint8_t { kHead, kMiddle, kTail, kOutside, kMonitor };
/// The head is a leader, too: whoever looks for one finds it.
constexpr std::string_view name_of(Place p) {
  constexpr std::string_view kNames[] = {"leader", "middle", "tail", "outside", "monitor"};
  return kNames[static_cast<std::uint8_t>(p)];
}

class ChainServer : public Process<ChainServer, Chain, Here, Has, Pass, Ack, StillTail, YouAre,
                                   Forward, Tick, Written, kv::Request> {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }

  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Chain& m);
  void on(Context& ctx, const Envelope& from, const Here& m);
  void on(Context& ctx, const Envelope& from, const Has& m);
  void on(Context& ctx, const Envelope& from, const Pass& m);
  void on(Context& ctx, const Written& m);
  virtual void on(Context& ctx, const Envelope& from, const Ack& m);
  void on(Context& ctx, const Envelope& from, const StillTail& m);
  void on(Context& ctx, const YouAre& m);
  void on(Context& ctx, const kv::Request& m);
  void on(Context& ctx, const Forward& m);

  std::string_view role() const { return name_of(place()); }
  Epoch epoch() const { return chain_.epoch; }
  void describe(auto& d) const {
    const NodeId head = chain_.servers.empty() ? kNobody : chain_.servers.front();
    d("role", place())("epoch", chain_.epoch)("leader", head)("last", last())("commit", commit_);
  }

  // For the checks.
  const Chain& chain() const { return chain_; }
  const SharedLog<Entry>& log() const { return log_; }
  /// It has what its predecessor had when it took its place.
  bool is_whole() const { return is_member() && (chain_.joins != self_ || proven_); }
  NodeId predecessor() const { return beside(-1); }
  /// How many reads it was asked for as the tail in this epoch.
  std::uint64_t rounds() const { return round_; }

 protected:
  // The rules that safety rests on; a mutant breaks one.

  /// What was passed on to a server that failed is passed on again.
  virtual bool keeps_what_it_sent() const { return true; }
  virtual bool asks_whether_it_is_tail() const { return true; }

 private:
  friend class ChainIsWhole;
  friend class ChainKeepsCommits;

  Place place() const;
  bool is_member() const;
  bool is_tail() const { return is_member() && chain_.servers.back() == self_; }
  /// The one so many places further down the chain; the tail's successor is who joins.
  NodeId beside(std::ptrdiff_t places) const;
  NodeId successor() const { return is_tail() ? outsider() : beside(1); }
  NodeId outsider() const;
  Position last() const { return position(log_.last_index()); }
  Position position(Index index) const {
    return index == 0 ? Position{} : Position{log_[index].epoch, index};
  }

  // chain_monitor.cpp
  void watch(Context& ctx);
  Chain next_chain(const Context& ctx) const;

  // chain.cpp
  void take_place(Context& ctx, const Chain& chain);
  void pass_on(Context& ctx, Position before);
  void put(Context& ctx, Index index, const Entries& entries, std::size_t i);
  void cut(Context& ctx, Index index);
  void advance(Context& ctx);
  void commit_to(Context& ctx, Index index);
  void acknowledge(Context& ctx);

  // chain_clients.cpp
  void serve(Context& ctx, const kv::Request& m);
  void write(Context& ctx, const kv::Request& m);
  void read(Context& ctx, const kv::Request& m);
  void answer(Context& ctx, const kv::Request& m);
  bool answers_itself(const kv::Request& m) const;
  void answer_reads(Context& ctx);
  void hand_on(Context& ctx, const kv::Request& m, NodeId to);
  void remember(const kv::Request& m);

  Parameters parameters_;
  NodeId self_;
  Chain chain_;

  // The monitor.
  std::vector<Time> heard_;  // of each server
  bool joined_ = false;      // who joins is whole

  // Every other server.
  SharedLog<Entry> log_;
  Index written_ = 0;         // on its disk
  Index commit_ = 0;          // the tail has it
  kv::Store store_;           // what the log makes up to there
  Index sent_ = 0;            // to its successor
  bool linked_ = false;       // it knows what its successor has
  std::optional<Index> due_;  // what its predecessor had when this epoch began
  Index shared_ = 0;          // its log is its predecessor's up to there
  bool proven_ = false;       // it has that
  std::map<kv::RequestId, kv::Request> handed_on_;

  // The tail.
  struct Question {
    std::uint64_t round = 0;
    kv::Request request;
  };
  Pending<Question> questions_;
  std::uint64_t life_ = 0;  // drawn at each start
  std::uint64_t round_ = 0;
  std::uint64_t confirmed_ = 0;  // the last round in which it was the tail
};

}  // namespace seedbed::replication
