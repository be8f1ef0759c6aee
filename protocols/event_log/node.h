// A node of the event log: a broker, a producer or a consumer. n1 is a broker, and says who leads
// which partition (controller.cpp). A broker has replicas of partitions, some of which it leads
// (broker.cpp). A producer writes what clients hand to it, and a consumer reads and works
// (clients.cpp). Every rule that records rest on is a virtual of its own, so that a mutant is a
// name and one broken rule.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "protocols/event_log/group.h"
#include "protocols/event_log/parameters.h"
#include "protocols/event_log/partition.h"
#include "protocols/event_log/placement.h"
#include "protocols/event_log/versions.h"
#include "protocols/event_log/wire.h"
#include "sim/base/flat_map.h"
#include "sim/base/shared_log.h"
#include "sim/interfaces/messages.h"
#include "sim/world/context.h"
#include "sim/world/process.h"

namespace seedbed::event_log {

class Node : public Process<Node, messages::Publish, messages::Ask, Beat, Metadata, Assignment,
                            Commit, ChangeInSync, Fetch, Fetched, Produce, Produced, Synced, Tick,
                            Worked, Upgrade> {
 public:
  void configure(const Parameters& parameters);
  void start(Context& ctx, const Recovered& durable);

  void on(Context& ctx, const Tick&);
  void on(Context& ctx, const Metadata& m);
  void on(Context& ctx, const Upgrade&);
  void on(Context& ctx, const Envelope& from, const messages::Ask& m);
  // controller.cpp
  void on(Context& ctx, const Envelope& from, const Beat& m);
  void on(Context& ctx, const Envelope& from, const Commit& m);
  void on(Context& ctx, const Envelope& from, const ChangeInSync& m);
  // broker.cpp
  void on(Context& ctx, const Envelope& from, const Fetch& m);
  void on(Context& ctx, const Envelope& from, const Fetched& m);
  void on(Context& ctx, const Envelope& from, const Produce& m);
  void on(Context& ctx, const Synced& m);
  // clients.cpp
  void on(Context& ctx, const Envelope& from, const messages::Publish& m);
  void on(Context& ctx, const Produced& m);
  void on(Context& ctx, const Assignment& m);
  void on(Context& ctx, const Worked&);

  std::string_view role() const override {
    return is_broker() ? "broker" : is_producer() ? "producer" : "consumer";
  }
  void describe(auto& d) const {
    d("metadata", metadata_.version)("generation", generation_)("version", version_)(
        "buffered", static_cast<std::uint64_t>(inbox_.size()))("done", done_.last_index());
  }
  /// Adds `behind`, the consumer lag: the committed records of this consumer's partitions that it
  /// has not processed yet, whether or not it has fetched them (measures.cpp).
  void measured_fields(const World& world, FieldSink& sink) const override;

  // For invariants and tests.

  struct Follower {
    Offset has = 0;
    Offset next = 0;     // it waits for this one, ...
    bool waits = false;  // ... if it does
    bool reads = false;  // a consumer
    Offset told = 0;     // the watermark that it knows
    Time up_to_date;     // when it had everything
  };
  /// Of a producer, what the leader of a partition has from it.
  struct Written {
    NodeId node;
    std::uint64_t last = 0;
    std::uint64_t acknowledged = 0;
    std::deque<std::pair<std::uint64_t, Offset>> open;  // sequences, and where they are
    std::map<std::uint64_t, Record> early;              // came before those that they follow
  };
  struct Replica {
    Partition partition;
    Epoch epoch = 0;
    std::uint64_t revision = 0;  // of its placement
    bool leads = false;
    // Of a follower.
    bool aligned = false;
    Time asked_at;
    // Of a leader.
    Offset began = 0;   // the end of its log when it was made the leader
    Offset synced = 0;  // it has these on its disk
    ServerSet in_sync;
    std::optional<ServerSet> asked;  // to have these in sync
    FlatMap<std::uint32_t, Follower> followers;
    std::map<std::uint64_t, Written> written;  // by producer
  };
  const std::vector<Replica>& replicas() const { return replicas_; }
  const Parameters& parameters() const { return parameters_; }
  const Metadata& metadata() const { return metadata_; }
  bool is_broker() const { return self_.value <= parameters_.brokers; }
  bool is_producer() const {
    return !is_broker() && self_.value <= parameters_.brokers + parameters_.producers;
  }
  /// Of n1: the last commit that it took.
  struct Committed {
    std::uint64_t count = 0;
    NodeId consumer;
    std::uint32_t group = 0;
    std::uint32_t partition = 0;
    std::uint64_t generation = 0;
    Offset before = 0;
    Offset after = 0;
  };
  const Committed& last_commit() const { return commit_; }
  const std::vector<Group>& groups() const { return groups_; }
  std::uint32_t group_of(NodeId consumer) const {
    return (consumer.value - parameters_.brokers - parameters_.producers - 1) % parameters_.groups;
  }
  /// What a consumer has done, in all of its lives.
  const SharedLog<MessageId>& done() const { return done_; }
  /// Records that a consumer could not read, in this life, and of the last the versions.
  struct Unreadable {
    std::uint64_t count = 0;
    std::uint32_t writer = 0;
    std::uint32_t reader = 0;
  };
  const Unreadable& unreadable() const { return unreadable_; }

 protected:
  // The rules.

  /// KIP-101: whoever follows a new leader asks where its own log leaves the leader's.
  virtual bool asks_where_to_cut() const { return true; }
  /// KIP-279: of an epoch that it does not know a leader tells the one before it.
  virtual Partition::EpochEnd end_for(const Partition& p, Epoch epoch) const {
    return p.end_of(epoch);
  }
  /// KAFKA-14704: what may have to go is cut off before the watermark rises.
  virtual bool cuts_first() const { return true; }
  /// A truncation is written to the disk, like a record.
  virtual bool saves_cuts() const { return true; }
  /// KIP-966: the watermark stands still while too few replicas are in sync. So a record that was
  /// accepted before the set shrank is not acknowledged with fewer copies than `in_sync`.
  virtual bool may_advance(const Replica& r) const {
    return r.in_sync.size() >= parameters_.in_sync;
  }
  /// Who leads next: somebody who has all that was acknowledged.
  virtual ServerSet candidates(const Placement& now, ServerSet /*replicas*/, ServerSet up) const {
    return now.replicas_in_sync() & up;
  }
  /// KIP-98: a producer's records are taken in the order of their numbers, each once.
  virtual bool is_next(std::uint64_t last, std::uint64_t sequence) const {
    return sequence == last + 1;
  }
  /// Who is not of this generation, or reads another partition, commits nothing.
  virtual bool may_commit(const Group& group, NodeId consumer, const Commit& m) const {
    return m.generation == group.generation() && group.owner(m.partition) == consumer;
  }
  /// A consumer works, and then says so.
  virtual bool commits_after_work() const { return true; }
  /// The registry has the last word on new versions.
  virtual bool registry_takes(std::uint32_t number) const;

 private:
  friend class AllProcessed;
  friend class AssignmentsAreValid;
  friend class MemoryMatchesDisk;

  static constexpr Duration kTick = 100_ms;
  static constexpr Duration kRetry = 500_ms;  // without an answer
  static constexpr std::size_t kBatch = 500;  // records in a message

  struct Reading {
    Offset next = 1;  // to fetch
    Offset done = 0;
    Offset committed = 0;
    std::uint64_t given_in = 0;  // this generation
    Time asked_at;
  };
  struct Read {
    std::uint32_t partition = 0;
    Offset offset = 0;
    std::uint64_t generation = 0;  // in which the partition was given to us
    Record record;
  };
  struct Client {
    Address address;
    kv::RequestId id;
  };
  struct Handed {
    Record record;
    Client client;
  };
  /// What a producer has for a partition: first what it has sent.
  struct Outbox {
    std::uint64_t next_sequence = 1;
    std::deque<Handed> records;
    std::deque<std::size_t> sent;  // how many records each request has that is under way
    Time sent_at;                  // the last time
  };

  // node.cpp
  void beat(Context& ctx);
  void adopt(Context& ctx, const Metadata& metadata);
  NodeId leader_of(std::uint32_t partition) const;

  // controller.cpp
  void start_controller(Context& ctx, const Recovered& durable);
  void tend_brokers(Context& ctx);
  void tend_groups(Context& ctx);
  void publish_metadata(Context& ctx);
  void deal(Context& ctx, std::uint32_t group);
  void assign(Context& ctx, std::uint32_t group, NodeId member);
  void save_groups(Context& ctx);

  // broker.cpp
  void start_broker(Context& ctx, const Recovered& durable);
  void place(Context& ctx, std::uint32_t partition, const Placement& placement);
  void begin_to_lead(Context& ctx, std::uint32_t partition, const Placement& placement);
  void tend_replicas(Context& ctx);
  void fetch(Context& ctx, std::uint32_t partition);
  void align(Context& ctx, const Fetched& m);
  void write(Context& ctx, std::uint32_t partition, const Record& record);
  void cut(Context& ctx, std::uint32_t partition, Offset end);
  void advance(Context& ctx, std::uint32_t partition);
  void feed(Context& ctx, std::uint32_t partition, NodeId follower);
  void take(Context& ctx, std::uint32_t partition, Record record, Written& w);
  void acknowledge(Context& ctx, std::uint32_t partition, std::uint64_t producer, Written& w);
  void tend_in_sync(Context& ctx, std::uint32_t partition);

  // clients.cpp
  void start_consumer(const Recovered& durable);
  void pump(Context& ctx, std::uint32_t partition);
  void resend(Context& ctx);
  void send_batch(Context& ctx, std::uint32_t partition, std::size_t from, std::size_t count);
  void poll(Context& ctx, std::uint32_t partition);
  void take(Context& ctx, const Fetched& m);
  void begin_next(Context& ctx);
  void commit(Context& ctx, std::uint32_t partition, Reading& reading);

  Parameters parameters_;
  Readable readable_;
  NodeId self_;
  std::uint64_t session_ = 0;
  std::uint32_t version_ = 1;
  Metadata metadata_;
  Time beaten_at_;

  // n1.
  FlatMap<std::uint32_t, Time> heard_;  // of brokers
  std::vector<Group> groups_;
  Committed commit_;

  // A broker.
  BrokerState saved_;
  std::vector<Replica> replicas_;  // by partition; those that it has not are empty

  // A producer.
  std::vector<Outbox> outboxes_;    // by partition
  std::set<kv::RequestId> handed_;  // what is in them, by who asked

  // A consumer.
  std::uint64_t generation_ = 0;
  std::map<std::uint32_t, Reading> reading_;  // by partition
  std::deque<Read> inbox_;                    // the first is being worked on, if it `works_`
  bool works_ = false;
  Time committed_at_;
  SharedLog<MessageId> done_;
  Unreadable unreadable_;
};

}  // namespace seedbed::event_log
