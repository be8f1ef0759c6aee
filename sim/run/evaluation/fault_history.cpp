#include "sim/run/evaluation/fault_history.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/run/evaluation/lost_servers.h"
#include "sim/run/evaluation/recovery.h"

namespace seedbed::detail {

namespace {

using Members = ProtocolAction::Members;
using verdict::FaultHistory;

/// A request may fail at any step, so each configuration so far may stay, or change.
class Configurations {
 public:
  explicit Configurations(FaultHistory& history)
      : history_(history), hashes_{hash_of_members(history.configurations.at(0))} {}

  void add(const verdict::Disturbance& request, std::uint32_t servers) {
    const Members change = request.change;
    std::set<NodeId> named(request.members.begin(), request.members.end());
    std::erase_if(named, [&](NodeId n) { return n.value > servers; });
    auto& all = history_.configurations;
    if (change == Members::kReplaced) {
      if (admits(hash_of_members(named))) all.push_back(std::move(named));
      return;
    }
    for (const NodeId n : named) {
      for (std::size_t i = 0, before = all.size(); i < before; ++i) {
        const bool changes = change == (all[i].contains(n) ? Members::kRemoved : Members::kAdded);
        if (!changes || !admits(hashes_[i] ^ hash_of(n.value))) continue;
        all.push_back(all[i]);
        if (all.back().erase(n) == 0) all.back().insert(n);
      }
    }
  }

 private:
  /// It is 0 for an empty set, and follows a change of one member without a copy of the set.
  static std::uint64_t hash_of_members(const std::set<NodeId>& members) {
    std::uint64_t hash = 0;
    for (const NodeId n : members) hash ^= hash_of(n.value);
    return hash;
  }

  /// If it returns true, the caller must append the configuration.
  bool admits(std::uint64_t hash) {
    constexpr std::size_t kMost = 1'024;
    SEEDBED_ASSERT(hashes_.size() == history_.configurations.size(), "each has one hash");
    if (hash == 0 || std::ranges::find(hashes_, hash) != hashes_.end()) return false;
    if (hashes_.size() == kMost) return history_.has_other_configurations = true, false;
    hashes_.push_back(hash);
    return true;
  }

  FaultHistory& history_;
  std::vector<std::uint64_t> hashes_;
};

void add_losses(const verdict::Disturbances& record, const faults::Tolerance& tolerance,
                std::uint32_t servers, FaultHistory& history) {
  for (const verdict::Disturbance& fault : record.faults) {
    const bool is_of_use = tolerance.rebuilds_data && fault.kind->harm != Harm::kGone;
    for (const NodeId n : fault.nodes) {
      const bool is_hit = record.has_lost(fault, n) || fault.kind == &faults::kWipe;
      if (n.value <= servers && is_hit && !is_of_use) history.losses.push_back({fault.from, n});
    }
    if (!fault.persists) continue;
    for (const NodeId n : record.persistent.impaired) history.losses.push_back({fault.from, n});
  }
}

/// A server may stop on an error of its disk. One that stops without any fault has no excuse.
void add_stops(const Run& run, const verdict::Disturbances& record, FaultHistory& history) {
  const SharedLog<RoleChange>& changes = run.world().role_changes();
  for (std::uint64_t i = 1; i <= changes.last_index(); ++i) {
    const RoleChange& change = changes[i];
    if (change.role != kDown || change.node.value > run.world().servers()) continue;
    const auto explains = [&](const auto& f) { return f.from <= change.at && f.hits(change.node); };
    if (record.last_fault_point || record.any(explains))
      history.stops.push_back({change.at, change.node});
  }
}

/// An adversary injects thousands of faults, so those of one episode are joined at once.
void add_disturbance(FaultHistory& history, Time from, Time until) {
  auto& all = history.disturbances;
  SEEDBED_ASSERT(all.empty() || all.back().from <= from, "faults are recorded as they begin");
  if (all.empty() || from - all.back().until >= history.settles_in) all.push_back({from, until});
  else all.back().until = std::max(all.back().until, until);
}

Duration clock_skew(const World& world) {
  std::vector<Time> clocks;
  for (const NodeId n : faults::server_range(1, world.initial_servers()))
    clocks.push_back(world.clock(n).wall(world.now()));
  const auto [slowest, fastest] = std::ranges::minmax(clocks);
  return fastest - slowest;
}

faults::Tolerance default_tolerance(const Protocol& protocol) {
  const auto believes = protocol.believes;  // It returns f + 1.
  if (believes == nullptr) return {};
  return {.quorum = [believes](std::size_t members) {
    return members + 1 - believes(static_cast<std::uint32_t>(members));
  }};
}

/// The members of real servers are known, while those of a model are only its first ones.
std::set<NodeId> known_members(const Run& run, const verdict::Disturbances& record,
                               const faults::Tolerance& tolerance) {
  const std::uint32_t last = tolerance.first_members > 0
                                 ? std::min(tolerance.first_members, run.world().servers())
                                 : run.world().servers();
  std::set<NodeId> members;
  for (const NodeId n : faults::server_range(1, last)) {
    if (is_counted_member(run, record, n)) members.insert(members.end(), n);
  }
  return members;
}

/// Whether the protocol's members can change, although none of its actions says how.
bool hides_changes(const Protocol& protocol) {
  return protocol.members != nullptr &&
         std::ranges::all_of(protocol.actions, [](const ProtocolAction& action) {
           return action.members == Members::kUnchanged;
         });
}

}  // namespace

faults::Tolerance tolerance_of(const Run& run) { return tolerance_of(run.as_planned().scenario()); }

faults::Tolerance tolerance_of(const Scenario& scenario) {
  const auto declared = scenario.protocol->promise.tolerance;
  if (declared == nullptr) return default_tolerance(*scenario.protocol);
  const std::vector<std::uint32_t> groups = scenario.group_sizes();
  faults::Tolerance tolerance = declared(deployment_of(scenario, groups), scenario.world);
  // A swarm or `shrink` may choose fewer servers than the protocol's author had in mind.
  for (faults::Need& need : tolerance.needs)
    std::erase_if(need.servers, [&](NodeId n) { return !n || n.value > scenario.servers(); });
  return tolerance;
}

FaultHistory fault_history(const Run& run, const verdict::Disturbances& record,
                           const faults::Tolerance& tolerance) {
  const World& world = run.world();
  FaultHistory history{.configurations = {known_members(run, record, tolerance)},
                       .lost_messages = world.messages().cut + world.messages().lost > 0,
                       .clock_skew = tolerance.most_clock_skew ? clock_skew(world) : Duration{},
                       .now = world.now()};
  // Without a recovery time, the whole run is one episode.
  history.settles_in = tolerance.settles_in
                           ? *tolerance.settles_in
                           : recovery_time_with(run, record).value_or(world.now() - Time{} + 1_ns);
  for (const NodeId n : faults::server_range(world.initial_servers() + 1, world.servers())) {
    if (world.is_spare(n)) history.spares.insert(n);
  }
  if (record.is_lossy)
    history.disturbances.push_back({Time{}, world.calm_since().value_or(world.now())});
  Configurations configurations(history);
  for (const verdict::Disturbance& fault : record.faults) {
    if (fault.reach != verdict::Disturbance::Reach::kService || fault.kind->harm == Harm::kGone)
      continue;
    if (fault.change != Members::kUnchanged) configurations.add(fault, world.servers());
    history.has_other_configurations |=
        fault.kind == &faults::kAction && hides_changes(*run.scenario().protocol);
    if (!fault.persists) add_disturbance(history, fault.from, fault.until + fault.aftermath);
  }
  add_losses(record, tolerance, world.servers(), history);
  add_stops(run, record, history);
  return history;
}

}  // namespace seedbed::detail
