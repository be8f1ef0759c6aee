#include "sim/run/replica_lag.h"

#include <algorithm>

#include "sim/protocol/log_view.h"
#include "sim/run/evaluation/disturbances.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/run.h"

namespace seedbed::detail {

namespace {

/// A healthy replica is behind by a few round trips, or by one heartbeat.
constexpr std::uint64_t kFewEntries = 20;
constexpr Duration kShortLag = 1_s;

/// Each entry stands for at least one successful operation, unless the protocol adds its own.
Duration time_to_produce(const World& world, std::uint64_t entries) {
  const History& history = world.history();
  for (std::size_t i = history.completions(); i-- > 0;) {
    const History::Completed op = history.completed(i);
    if (op.completion == Completion::kOk && --entries == 0) return world.now() - op.returned_at;
  }
  return {};
}

std::vector<ReplicaLag> find_lagging_replicas(const Run& run) {
  const World& world = run.world();
  const Protocol& protocol = *run.scenario().protocol;
  std::vector<std::pair<NodeId, std::uint64_t>> commits;
  std::uint64_t highest = 0;
  for (NodeId n{1}; n.value <= std::min(world.servers(), ServerSet::kMost); ++n.value) {
    const auto* const log = dynamic_cast<const ShowsLog*>(world.process(n));
    if (log == nullptr || world.is_traitor(n)) continue;
    highest = std::max(highest, commits.emplace_back(n, log->log_view().commit).second);
  }
  std::vector<ReplicaLag> lags;
  for (const auto& [server, commit] : commits) {
    if (highest - commit <= kFewEntries) continue;
    if (protocol.members != nullptr && !protocol.members(world).contains(server)) continue;
    const Duration age = time_to_produce(world, highest - commit);
    if (age <= kShortLag || !why_not_settled(run).empty()) continue;
    lags.push_back({server, highest - commit, age, world.now() - disturbances_of(run).end()});
  }
  return lags;
}

}  // namespace

std::span<const ReplicaLag> LagMonitor::lags_of(const Run& run) {
  const auto* const monitor = run.monitors().find<LagMonitor>();
  return monitor != nullptr ? monitor->lags_ : std::span<const ReplicaLag>{};
}

void LagMonitor::on_milestone(Run& run, Milestone milestone) {
  if (milestone == Milestone::kClientsAreDue) lags_ = find_lagging_replicas(run);
}

}  // namespace seedbed::detail
