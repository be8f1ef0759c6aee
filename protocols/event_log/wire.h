// What the nodes of an event log say to each other, their timer, and what they keep on their disks.
#pragma once

#include <cstdint>
#include <vector>

#include "protocols/event_log/partition.h"
#include "sim/base/ids.h"

namespace seedbed::event_log {

// With n1, which says who leads, and which partitions a consumer reads.

/// I am here, and know this much.
struct Beat {
  static constexpr auto kName = "Beat";
  std::uint64_t session = 0;
  std::uint64_t metadata = 0;    // the version
  std::uint64_t generation = 0;  // of a consumer
  constexpr void describe(auto& d) const {
    d("session", session)("metadata", metadata)("generation", generation);
  }
};
struct Share {
  std::uint32_t partition = 0;
  Offset done = 0;  // the group has come so far
  constexpr void describe(auto& d) const { d("partition", partition)("done", done); }
};
struct Assignment {
  static constexpr auto kName = "Assignment";
  std::uint64_t session = 0;
  std::uint64_t generation = 0;
  std::vector<Share> partitions;
  constexpr void describe(auto& d) const {
    d("session", session)("generation", generation)("partitions", partitions);
  }
};
struct Commit {
  static constexpr auto kName = "Commit";
  std::uint64_t generation = 0;
  std::uint32_t partition = 0;
  Offset done = 0;
  constexpr void describe(auto& d) const {
    d("generation", generation)("partition", partition)("done", done);
  }
};
/// A leader asks to have these replicas in sync instead of those.
struct ChangeInSync {
  static constexpr auto kName = "ChangeInSync";
  std::uint32_t partition = 0;
  Epoch epoch = 0;
  std::uint64_t before = 0;
  std::uint64_t after = 0;
  std::uint64_t revision = 0;  // of the placement that is to change
  constexpr void describe(auto& d) const {
    d("partition", partition)("epoch", epoch)("before", before)("after", after)("revision",
                                                                                revision);
  }
};

// With the leader of a partition.

/// Of a replica: it has all before `next`. While it `aligns`, it asks where its last epoch ends.
struct Fetch {
  static constexpr auto kName = "Fetch";
  std::uint32_t partition = 0;
  Epoch epoch = 0;
  Offset next = 0;
  bool reads = false;  // a consumer
  bool aligns = false;
  Epoch last_epoch = 0;
  constexpr void describe(auto& d) const {
    d("partition", partition)("epoch", epoch)("next", next)("reads", reads)("aligns", aligns)(
        "last_epoch", last_epoch);
  }
};
struct Fetched {
  static constexpr auto kName = "Fetched";
  std::uint32_t partition = 0;
  Epoch epoch = 0;
  Offset next = 0;  // As in the request: the records begin there.
  std::vector<Record> records;
  Offset watermark = 0;
  bool aligns = false;
  Epoch last_epoch = 0;  // As in the request, if it aligns.
  Partition::EpochEnd ends;
  constexpr void describe(auto& d) const {
    d("partition", partition)("epoch", epoch)("next", next)("records", records)(
        "watermark", watermark)("aligns", aligns)("last_epoch", last_epoch)("ends", ends);
  }
};
struct Produce {
  static constexpr auto kName = "Produce";
  std::uint32_t partition = 0;
  std::vector<Record> records;     // of one producer, by rising sequence
  std::uint64_t acknowledged = 0;  // The producer no longer has the records up to this one.
  constexpr void describe(auto& d) const {
    d("partition", partition)("records", records)("acknowledged", acknowledged);
  }
};
/// All of this producer's up to this one are written.
struct Produced {
  static constexpr auto kName = "Produced";
  std::uint32_t partition = 0;
  std::uint64_t producer = 0;
  std::uint64_t sequence = 0;
  constexpr void describe(auto& d) const {
    d("partition", partition)("producer", producer)("sequence", sequence);
  }
};

// Timers and orders.

struct Tick {
  static constexpr auto kName = "Tick";
  constexpr void describe(auto&) const {}
};
/// What the leader of a partition had taken is on its disk.
struct Synced {
  static constexpr auto kName = "Synced";
  std::uint32_t partition = 0;
  Epoch epoch = 0;
  Offset end = 0;
  constexpr void describe(auto& d) const { d("partition", partition)("epoch", epoch)("end", end); }
};
struct Worked {
  static constexpr auto kName = "Worked";
  constexpr void describe(auto&) const {}
};
struct Upgrade {
  static constexpr auto kName = "Upgrade";
  constexpr void describe(auto&) const {}
};

// On disks.

/// A step of a broker's log, which has all of its partitions: a record, or a cut.
struct Step {
  static constexpr auto kName = "Step";
  std::uint32_t partition = 0;
  bool cuts = false;
  Offset end = 0;  // after the cut
  Record record;
  constexpr void describe(auto& d) const {
    d("partition", partition)("cuts", cuts)("end", end)("record", record);
  }
};
/// What a broker must not forget of its exchanges with n1.
struct BrokerState {
  static constexpr auto kName = "BrokerState";
  std::uint64_t metadata = 0;         // the highest version that it has acted on
  std::vector<ChangeInSync> changes;  // the last that it asked for, by partition
  constexpr void describe(auto& d) const { d("metadata", metadata)("changes", changes); }
};

/// A consumer's log: what it has done.
struct Done {
  static constexpr auto kName = "Done";
  MessageId message = 0;
  constexpr void describe(auto& d) const { d("message", message); }
};
struct Version {
  static constexpr auto kName = "Version";
  std::uint32_t number = 1;
  constexpr void describe(auto& d) const { d("number", number); }
};
/// Of n1: how far the groups have come.
struct GroupState {
  std::uint64_t generation = 0;
  std::vector<Offset> committed;
  constexpr void describe(auto& d) const { d("generation", generation)("committed", committed); }
};
struct GroupStates {
  static constexpr auto kName = "GroupStates";
  std::vector<GroupState> groups;
  constexpr void describe(auto& d) const { d("groups", groups); }
};

}  // namespace seedbed::event_log
