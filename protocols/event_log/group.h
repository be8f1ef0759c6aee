// A group of consumers, which share the partitions: each is one consumer's. Whenever somebody comes
// or goes a new generation begins, and who is of an older one commits nothing.
//
//   Group group(6, Assign::kSticky);
//   group.join(n5), group.deal();
//   if (group.may_commit(n5, generation, partition)) group.commit(partition, offset);
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "protocols/event_log/parameters.h"
#include "protocols/event_log/partition.h"
#include "sim/base/ids.h"
#include "sim/base/time.h"

namespace seedbed::event_log {

class Group {
 public:
  struct Member {
    std::uint64_t session = 0;
    Time heard;
  };

  Group() = default;
  Group(std::uint32_t partitions, Assign assign) : assign_(assign) {
    owners_.resize(partitions);
    committed_.resize(partitions);
  }

  std::map<NodeId, Member>& members() { return members_; }
  const std::map<NodeId, Member>& members() const { return members_; }
  std::uint64_t generation() const { return generation_; }
  NodeId owner(std::uint32_t partition) const { return owners_[partition]; }
  const std::vector<Offset>& committed() const { return committed_; }

  /// A new generation of those who are members now. Returns how many partitions have changed hands.
  std::uint32_t deal();
  void commit(std::uint32_t partition, Offset offset) { committed_[partition] = offset; }
  /// After a restart of whoever keeps it.
  void recover(std::uint64_t generation, const std::vector<Offset>& committed) {
    generation_ = generation;
    committed_ = committed;
  }

 private:
  void deal_in_ranges();
  void deal_what_is_left();

  Assign assign_ = Assign::kSticky;
  std::map<NodeId, Member> members_;
  std::uint64_t generation_ = 0;
  std::vector<NodeId> owners_;     // by partition
  std::vector<Offset> committed_;  // likewise: so far the group has come
};

}  // namespace seedbed::event_log
