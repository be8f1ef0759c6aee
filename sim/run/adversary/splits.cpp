// The moves that partition the network.
#include <algorithm>
#include <array>
#include <utility>

#include "sim/run/adversary/moves.h"

namespace seedbed::adversary {

static Faults partition_into(const Nodes& side, const Nodes& others) {
  return others.empty() ? Faults{} : Faults{partition_of(std::array{side, others})};
}

Faults Moves::split(NodeId subject, std::uint64_t pattern_seed) {
  Nodes others = members();
  const std::size_t minority = std::max<std::size_t>(1, (others.size() - 1) / 2);
  Random shapes(random_.percent(50) ? pattern_seed : random_.next());
  const std::size_t size = shapes.among(
      {std::size_t{1}, minority, minority, others.size() / 2, others.size() - minority});
  erase(others, subject);
  random_.shuffle(others);
  // Many bugs need two leaders to take turns, so the former one often gets the other side.
  const auto former = std::ranges::find(others, detector_.former_leader());
  if (former != others.end() && Random(pattern_seed + 1).percent(60))
    std::iter_swap(former, others.begin());
  Nodes side = {subject};
  for (; side.size() < size && !others.empty(); others.pop_back()) side.push_back(others.back());
  for (const NodeId n : joined_servers(world_)) {
    if (std::ranges::count(side, n) + std::ranges::count(others, n) > 0) continue;
    (random_.percent(50) ? side : others).push_back(n);
  }
  if (others.empty()) return {};
  const std::uint64_t shape = shapes.below(100);
  if (shape < 10) {
    if (random_.percent(50)) std::swap(side, others);
    return {on_links(faults::kOneWay, {side, others})};
  }
  if (shape < 22 && may_inject(run_.scenario(), faults::kHold)) {
    return {on_links(faults::kHold, {side, others}, kMostHeld),
            on_links(faults::kHold, {others, side}, kMostHeld)};
  }
  // A server in neither group is a bridge, which reaches both.
  if (shape < 45 && others.size() > 1) others.pop_back();
  return partition_into(side, others);
}

/// The cluster moves on without one end of a held message. When the message arrives, a majority
/// depends on that end, and the leader learns nothing of it.
Faults Moves::split_around_message(const Occasion& occasion) {
  const NodeId end = occasion.subject;
  if (occasion.cause == Cue::kHolds) return partition_into({end}, all_but(end));
  return depend_on(end == leader() ? kNobody : end, /*with_leader=*/false);
}

/// Leaves a bare majority that includes `needed`, and preferably the servers that are behind.
Faults Moves::depend_on(NodeId needed, bool with_leader) {
  Nodes candidates = members();
  random_.shuffle(candidates);
  const NodeId first = leader();
  const Nodes behind = last_minority();
  const auto rank = [&](NodeId n) {
    if (n == needed) return 0;
    if (n == first) return with_leader ? 1 : 4;
    return std::ranges::count(behind, n) > 0 ? 2 : 3;
  };
  Nodes majority;
  for (const NodeId n : candidates)
    majority.insert(std::ranges::upper_bound(majority, rank(n), {}, rank), n);
  const Nodes minority(majority.begin() + std::ssize(majority) / 2 + 1, majority.end());
  majority.resize(majority.size() - minority.size());
  return partition_into(majority, minority);
}

/// The smaller side of the latest partition, which is probably behind the other.
Nodes Moves::last_minority() const {
  const auto& records = run_.chaos().records();
  const auto last = std::find_if(records.rbegin(), records.rend(), [](const FaultRecord& fault) {
    return fault.info == &faults::kPartition && !fault.on.empty();
  });
  if (last == records.rend() || last->exact->partition.groups.empty()) return {};
  const auto smaller =
      std::ranges::min_element(last->exact->partition.groups, {}, std::ranges::size);
  return {smaller->begin(), smaller->end()};
}

}  // namespace seedbed::adversary
