// Chain replication (van Renesse and Schneider 2004). A write travels from the head to the tail,
// which acknowledges it and serves all reads. The monitor, n1, removes failed servers and appends
// recovered ones. Entries in flight may be lost with their receiver, so a server continues from the
// end of its new successor's log:
//
//   monitor --1 Chain--> S+ --2 Here--> monitor --3 Has--> S- --4 Pass--> S+        (figure 3)
//
// The paper assumes fail-stop servers. Here a partitioned tail keeps running after its removal, so
// a tail confirms its role with the monitor before it serves a read.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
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

enum class Place : std::uint8_t { kHead, kMiddle, kTail, kOutside };
/// The head reports the role `leader`, so that the selector `leader` finds it.
constexpr std::string_view name_of(Place p) {
  constexpr std::string_view kNames[] = {"leader", "middle", "tail", "outside"};
  return kNames[static_cast<std::uint8_t>(p)];
}

class ChainServer : public Process<ChainServer, Chain, SuccessorState, Pass, Ack, TailConfirmed,
                                   Forward, Tick, Written, kv::Request>,
                    public ShowsLog {
 public:
  void configure(const Parameters& parameters) { parameters_ = parameters; }

  void start(Context& ctx, const Recovered& durable);
  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Chain& m);
  void on(Context& ctx, const Envelope& from, const SuccessorState& m);
  void on(Context& ctx, const Envelope& from, const Pass& m);
  void on(Context& ctx, const Written& m);
  virtual void on(Context& ctx, const Envelope& from, const Ack& m);
  void on(Context& ctx, const TailConfirmed& m);
  void on(Context& ctx, const kv::Request& m);
  void on(Context& ctx, const Forward& m);

  std::string_view role() const override { return name_of(place()); }
  Epoch epoch() const override { return chain_.epoch; }
  LogView log_view() const override {
    return view_of(log_, commit_, [](const Entry& e) { return LogView::Entry{e.epoch, e.epoch}; });
  }
  void describe(auto& d) const {
    const NodeId head = chain_.servers.empty() ? kNobody : chain_.servers.front();
    d("role", place())("epoch", chain_.epoch)("leader", head)("last", last())("commit", commit_);
  }

  // Accessors for the invariants.
  const Chain& chain() const { return chain_; }
  const SharedLog<Entry>& log() const { return log_; }
  /// Whether it is a member and has all entries that its predecessor had when it joined.
  bool is_whole() const { return is_member() && (chain_.joins != self_ || proven_); }
  NodeId predecessor() const { return beside(-1); }
  /// The number of reads that it has received as the tail in this epoch.
  std::uint64_t rounds() const { return round_; }

 protected:
  // The rules that safety depends on. Each mutant overrides one.

  /// Whether entries that were sent to a failed successor are sent again.
  virtual bool resends_to_successor() const { return true; }
  virtual bool confirms_tail() const { return true; }

 private:
  friend class ChainIsWhole;
  friend class ChainKeepsCommits;

  Place place() const;
  bool is_member() const;
  bool is_tail() const { return is_member() && chain_.servers.back() == self_; }
  /// The server `places` positions closer to the tail, or kNobody.
  NodeId beside(std::ptrdiff_t places) const;
  NodeId successor() const { return is_tail() ? outsider() : beside(1); }
  NodeId outsider() const;
  Position last() const { return position(log_.last_index()); }
  Position position(Index index) const {
    return index == 0 ? Position{} : Position{log_[index].epoch, index};
  }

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
  void respond(Context& ctx, kv::Reply reply) const;
  bool answers_itself(const kv::Request& m) const;
  void answer_reads(Context& ctx);
  void forward(Context& ctx, const kv::Request& m, NodeId to);
  void remember(const kv::Request& m);

  Parameters parameters_;
  NodeId self_;
  Chain chain_;

  SharedLog<Entry> log_;
  Index written_ = 0;         // The last index on its disk.
  Index commit_ = 0;          // The last index that the tail is known to have.
  kv::Store store_;           // The result of the log up to `commit_`.
  Index sent_ = 0;            // The last index sent to its successor.
  bool linked_ = false;       // It knows where its successor's log ends.
  std::optional<Index> due_;  // The end of its predecessor's log at the start of the epoch.
  Index shared_ = 0;          // Its log matches its predecessor's up to this index.
  bool proven_ = false;       // It has the entries up to `due_` on disk.
  std::map<kv::RequestId, kv::Request> forwarded_;

  // State of the tail.
  struct PendingRead {
    std::uint64_t round = 0;
    kv::Request request;
  };
  Pending<PendingRead> pending_reads_;
  std::uint64_t incarnation_ = 0;  // Chosen at random at each start.
  std::uint64_t round_ = 0;
  std::uint64_t confirmed_ = 0;  // The last round that the monitor has confirmed.
  SEEDBED_IDENTITY(17);
};

}  // namespace seedbed::replication
