// The messages, timers and durable state of the event log.
#pragma once

#include <cstdint>
#include <vector>

#include "protocols/event_log/group.h"
#include "protocols/event_log/partition.h"
#include "sim/base/ids.h"

namespace seedbed::event_log {

// Messages to and from the controller, which is also the group coordinator.

/// A heartbeat.
struct Beat {
  std::uint64_t session = 0;
  std::uint64_t metadata = 0;    // the sender's metadata version
  std::uint64_t generation = 0;  // a consumer's generation
};
/// The response to a consumer's heartbeat if its group is rebalancing or has moved on without it.
struct Rejoin {
  std::uint64_t session = 0;     // as in the heartbeat
  std::uint64_t generation = 0;  // as in the heartbeat
};
/// The last processed record of a partition.
struct PartitionOffset {
  std::uint32_t partition = 0;
  Offset done = 0;
  Epoch epoch = 0;
  Position position() const { return {epoch, done}; }
  constexpr void describe(auto& d) const {
    d("partition", partition)("done", done)("epoch", epoch);
  }
};
/// A consumer has revoked its partitions of `generation`, commits them, and asks for new ones.
struct JoinGroup {
  std::uint64_t session = 0;
  std::uint64_t generation = 0;
  std::vector<PartitionOffset> revoked;
};
struct LeaveGroup {
  std::uint64_t session = 0;
};
struct Assignment {
  std::uint64_t session = 0;
  std::uint64_t generation = 0;
  std::vector<PartitionOffset> partitions;  // with the group's committed offsets
};
struct Commit {
  std::uint64_t generation = 0;
  std::uint32_t partition = 0;
  Offset done = 0;
  Epoch epoch = 0;
  PartitionOffset offset() const { return {partition, done, epoch}; }
};
/// A leader asks the controller to change the in-sync replicas (Kafka's AlterPartition).
struct ChangeInSync {
  std::uint32_t partition = 0;
  Epoch epoch = 0;
  std::uint64_t before = 0;
  std::uint64_t after = 0;
  std::uint64_t revision = 0;  // the revision of the placement to change
};

// Messages to and from the leader of a partition.

/// A request for the records from `next` on. A follower that `aligns` only asks where its last
/// epoch ends in the leader's log.
struct Fetch {
  static constexpr auto kName = "Fetch";
  std::uint32_t partition = 0;
  Epoch epoch = 0;
  Offset next = 0;
  bool reads = false;  // The sender is a consumer.
  bool aligns = false;
  Epoch last_epoch = 0;  // the epoch of the record before `next`
};
/// Records or, if it `aligns`, the position at which the fetcher's last epoch `ends`.
struct Fetched {
  std::uint32_t partition = 0;
  Epoch epoch = 0;
  Offset next = 0;  // as in the request
  std::vector<Record> records;
  Offset watermark = 0;
  bool aligns = false;
  Epoch last_epoch = 0;  // as in the request
  Position ends;
};
struct Produce {
  std::uint32_t partition = 0;
  std::vector<Record> records;     // from one producer, in sequence order
  std::uint64_t acknowledged = 0;  // The producer no longer has the records up to this one.
  std::uint32_t connection = 0;    // It increases after each `request_timeout`.
  std::uint32_t round = 0;         // It increases whenever the requests in flight are resent.
};
/// Acknowledges all of a producer's records up to `sequence`.
struct Produced {
  std::uint32_t partition = 0;
  std::uint64_t producer = 0;
  std::uint64_t sequence = 0;
};

// Timers and administrative actions.

struct Tick {};
/// The leader's log is durable up to `end`.
struct Synced {
  std::uint32_t partition = 0;
  Epoch epoch = 0;
  Offset end = 0;
};
/// A consumer has finished processing a record.
struct Worked {};
struct Upgrade {};

// Durable state.

/// An append or a truncation. A broker keeps one log of these for all its partitions.
struct Step {
  std::uint32_t partition = 0;
  bool cuts = false;
  Offset end = 0;  // the end after the truncation
  Record record;
  void apply_to(Partition& replica) const { cuts ? replica.truncate(end) : replica.append(record); }
};
/// What a broker must remember about its exchanges with the controller.
struct BrokerState {
  std::uint64_t metadata = 0;         // the highest version that it has acted on
  std::vector<ChangeInSync> changes;  // its last request, by partition
};

/// An entry in a consumer's log of processed records.
struct Done {
  MessageId message = 0;
};
struct Version {
  std::uint32_t number = 1;
};
/// The coordinator's state.
struct GroupStates {
  std::vector<GroupState> groups;
};

}  // namespace seedbed::event_log
