// Counts the servers that a cluster has lost. The promise to survive losses is tested, enforced and
// excused by this one count. Only real servers can be added to a cluster or removed from it.
#pragma once

#include <set>
#include <span>

#include "sim/run/run.h"
#include "sim/verdict/disturbances.h"

namespace seedbed::detail {

/// Whether the loss of this server would be one of the cluster. That holds until its removal has
/// succeeded, but not for a spare that `join` has booted, which may only stand by.
bool is_counted_member(const Run& run, const verdict::Disturbances& record, NodeId server);

struct LostServers {
  /// The members that are gone or impaired, or have lost what they had written.
  std::set<NodeId> members;
  /// By how many members the cluster is below its initial size, also if a change is still open.
  std::size_t vacancies = 0;
  /// The lost servers that have been removed, but not replaced. It is at most `vacancies`.
  std::size_t unreplaced = 0;

  /// The promise is about the initial size, but an orderly removal alone excuses nothing.
  std::size_t against_promise() const { return members.empty() ? 0 : members.size() + vacancies; }
  /// The number of losses that the run has tested.
  std::size_t tested() const { return members.size() + unreplaced; }
};

/// `victims` count as killed.
LostServers lost_servers(const Run& run, const verdict::Disturbances& record,
                         std::span<const NodeId> victims = {});

}  // namespace seedbed::detail
