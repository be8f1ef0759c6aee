// A broker's replicas. A leader appends the producers' records and serves fetches, and its high
// watermark follows the slowest in-sync replica. Messages wait until the sender's writes are
// durable, so no follower has a record that its leader could lose in a crash.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "protocols/event_log/peer.h"
#include "sim/base/flat_map.h"

namespace seedbed::event_log {

class Broker : public Peer {
 public:
  /// What a leader knows about a follower or consumer that fetches from it.
  struct Fetcher {
    Offset has = 0;        // the end of a follower's log
    Offset next = 0;       // as in its last request
    Epoch last_epoch = 0;  // as in its last request
    bool waits = false;    // That request is still unanswered.
    bool is_consumer = false;
    Offset sent_watermark = 0;
    Time caught_up_at;
  };
  /// A record that arrived before its predecessor, in this round of its producer's requests.
  struct EarlyRecord {
    Record record;
    std::uint32_t round = 0;
  };
  /// What a leader knows about an idempotent producer, or about the connection of any other.
  struct ProducerState {
    NodeId node;
    std::uint64_t last = 0;  // the highest sequence number appended
    std::uint64_t acknowledged = 0;
    std::deque<std::pair<std::uint64_t, Offset>> pending;  // appended, but not acknowledged
    std::map<std::uint64_t, EarlyRecord> early;            // by sequence number
    std::set<std::uint64_t> appended_early;                // always empty with idempotence
    std::uint32_t connection = 0;
  };
  struct Replica {
    Partition partition;
    Epoch epoch = 0;
    std::uint64_t revision = 0;  // the revision of its placement
    bool leads = false;
    // A follower's state.
    bool aligned = false;  // Its log is a prefix of the leader's.
    Time fetched_at;
    // A leader's state.
    Offset epoch_start = 0;  // the end of its log when it became the leader
    Offset synced = 0;       // the end of its durable log
    ServerSet in_sync;
    std::optional<ServerSet> proposed;  // the in-sync replicas requested from the controller
    FlatMap<std::uint32_t, Fetcher> fetchers;
    std::map<std::uint64_t, ProducerState> producers;
  };

  virtual std::unique_ptr<Broker> clone() const { return std::make_unique<Broker>(*this); }
  void start(Context& ctx, const Parameters& parameters, const Recovered& durable) override;
  void adopt(Context& ctx, const Metadata& metadata) override;
  /// Acts on new metadata without saving its version. The controller on the same node saves it.
  void apply(Context& ctx, const Metadata& metadata);
  /// Returns a request for the controller if the partition's in-sync replicas should change.
  std::optional<ChangeInSync> tick(Context& ctx, std::uint32_t partition);
  void on(Context& ctx, const Envelope& from, const Fetch& m);
  void on(Context& ctx, const Envelope& from, const Fetched& m);
  void on(Context& ctx, const Envelope& from, const Produce& m);
  void on(Context& ctx, const Synced& m);

  const std::vector<Replica>& replicas() const { return replicas_; }
  std::vector<MessageId> known_messages() const override;

 protected:
  /// KIP-101: the follower of a new leader asks where their logs diverge.
  virtual bool asks_where_to_truncate() const { return true; }
  /// KIP-279: for an epoch that it does not have, a leader reports the end of the preceding one.
  virtual Position end_for(const Partition& p, Epoch epoch) const { return p.end_of(epoch); }
  /// KAFKA-14704: a follower truncates its log before it raises its watermark.
  virtual bool truncates_first() const { return true; }
  /// A truncation is written to the disk, like a record.
  virtual bool saves_truncations() const { return true; }
  /// KIP-966: the watermark does not advance while too few replicas are in sync. So a record that
  /// was accepted before the set shrank is not committed with fewer copies than `in_sync`.
  virtual bool may_advance(const Replica& r) const {
    return r.in_sync.size() >= parameters_.in_sync;
  }
  /// KIP-98: a leader appends a producer's records once each, in sequence order.
  virtual bool is_next(std::uint64_t last, std::uint64_t sequence) const {
    return sequence == last + 1;
  }
  /// KIP-320: a leader tells a consumer whose position is no longer in the log where to resume.
  virtual bool detects_truncation() const { return true; }

 private:
  /// The offset up to which a replica's records satisfy `acks`.
  Offset acknowledged_end(const Partition& p) const {
    return parameters_.acks_all() ? p.watermark() : p.end();
  }
  void apply_placement(Context& ctx, std::uint32_t partition, const Placement& placement);
  void become_leader(Context& ctx, std::uint32_t partition, const Placement& placement);
  void fetch(Context& ctx, std::uint32_t partition);
  void align(Context& ctx, const Fetched& m);
  void write(Context& ctx, std::uint32_t partition, const Record& record);
  void truncate(Context& ctx, std::uint32_t partition, Offset end);
  void advance(Context& ctx, std::uint32_t partition);
  void answer_fetch(Context& ctx, std::uint32_t partition, NodeId fetcher);
  void append_ahead_of_retry(Context& ctx, const Produce& m, ProducerState& producer);
  void append_in_order(Context& ctx, const Produce& m, ProducerState& producer);
  void append(Context& ctx, std::uint32_t partition, Record record);
  void acknowledge(Context& ctx, std::uint32_t partition, std::uint64_t id,
                   ProducerState& producer);
  std::optional<ChangeInSync> update_in_sync(Context& ctx, std::uint32_t partition);

  NodeId self_;
  BrokerState saved_;
  std::vector<Replica> replicas_;  // by partition; empty where it has no replica
};

}  // namespace seedbed::event_log
