#include "sim/run/evaluation/fault_history.h"

#include <algorithm>

#include "sim/base/hash.h"
#include "sim/run/evaluation/persistent_faults.h"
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

  void add(const FaultRecord& request, std::uint32_t servers) {
    const Members change = request.exact->action->members;
    std::set<NodeId> named(request.exact->who.nodes.begin(), request.exact->who.nodes.end());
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

void add_losses(const Run& run, const faults::Tolerance& tolerance, FaultHistory& history) {
  const std::set<NodeId> impaired = impaired_servers(run);
  for (const FaultRecord& fault : run.chaos().records()) {
    for (const NodeId n : fault.on) {
      if (n.value > run.world().servers()) continue;
      const bool is_of_use = tolerance.rebuilds_data && fault.info->harm != Harm::kGone;
      const bool is_hit = has_lost(run, fault, n) || fault.info == &faults::kWipe;
      if (is_hit && !is_of_use) history.losses.push_back({fault.at, n});
    }
    if (!still_persists(fault)) continue;
    for (const NodeId n : impaired) history.losses.push_back({fault.at, n});
  }
}

/// A server may stop on an error of its disk. One that stops without any fault has no excuse.
void add_stops(const Run& run, FaultHistory& history) {
  const SharedLog<RoleChange>& changes = run.world().role_changes();
  for (std::uint64_t i = 1; i <= changes.last_index(); ++i) {
    const RoleChange& change = changes[i];
    if (change.role != kDown || change.node.value > run.world().servers()) continue;
    const auto explains = [&](const FaultRecord& fault) {
      return fault.at <= change.at && std::ranges::count(fault.on, change.node) > 0;
    };
    if (run.scenario().world.fault_points.chance ||
        std::ranges::any_of(run.chaos().records(), explains))
      history.stops.push_back({change.at, change.node});
  }
}

/// Whether the fault may keep a server from learning of a write in time.
bool may_hold_back(const FaultRecord& fault) {
  constexpr std::int64_t kSlightDrift = 10'000'000;   // One percent changes no timeout much.
  if (fault.info == &faults::kDiskFull) return true;  // It also fails a sync of earlier writes.
  if (fault.touched == std::uint64_t{0} || fault.info == &faults::kDuplicate) return false;
  if (fault.info != &faults::kClockDrift) return true;
  const Range<std::int64_t> drift = fault.exact->drift_ppb;
  return std::max(-drift.min, drift.max) > kSlightDrift;
}

/// A delayed message, a slow fsync, a restart or a stream's retransmission may follow its fault.
Time end_of_effects(const FaultRecord& fault, const WorldConfig& world) {
  Time end = std::max(fault.at, fault.until.value_or(fault.at));
  if (fault.info == &faults::kDelay || fault.info == &faults::kDiskSlow) end += fault.exact->by.max;
  if (fault.info == &faults::kDiskError || fault.info == &faults::kDiskFull)
    end += world.disk.restart;
  return world.network.streams ? end + world.network.streams->reset_after / 2 : end;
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

}  // namespace

std::optional<faults::Tolerance> tolerance_of(const Run& run) {
  const Scenario& scenario = run.as_planned().scenario();
  const auto declared = scenario.protocol->promise.tolerance;
  if (declared == nullptr) return std::nullopt;
  const std::vector<std::uint32_t> groups = scenario.group_sizes();
  faults::Tolerance tolerance = declared(deployment_of(scenario, groups), scenario.world);
  // A swarm or `shrink` may choose fewer servers than the protocol's author had in mind.
  for (faults::Need& need : tolerance.needs)
    std::erase_if(need.servers, [&](NodeId n) { return !n || n.value > scenario.servers(); });
  return tolerance;
}

bool has_drawn_faults(const Scenario& scenario) {
  const auto is_drawn = [](const ChaosEntry& entry) { return entry.id.starts_with("swarm-"); };
  return scenario.adversary || scenario.schedule || std::ranges::any_of(scenario.chaos, is_drawn);
}

FaultHistory fault_history(const Run& run, const faults::Tolerance& tolerance) {
  const World& world = run.world();
  const std::uint32_t members =
      tolerance.first_members > 0 ? tolerance.first_members : world.servers();
  const std::vector<NodeId> initial =
      faults::server_range(1, std::min(members, world.initial_servers()));
  FaultHistory history{.configurations = {{initial.begin(), initial.end()}},
                       .lost_messages = world.messages().cut + world.messages().lost > 0,
                       .clock_skew = tolerance.most_clock_skew ? clock_skew(world) : Duration{},
                       .now = world.now()};
  // Without a recovery time, the whole run is one episode.
  history.settles_in = tolerance.settles_in
                           ? *tolerance.settles_in
                           : recovery_time(run).value_or(world.now() - Time{} + 1_ns);
  for (const NodeId n : faults::server_range(world.initial_servers() + 1, world.servers())) {
    if (world.is_spare(n)) history.spares.insert(n);
  }
  const NetworkConfig& network = run.scenario().world.network;
  // A stream delays what it loses, and a damaged or scripted message is not counted as lost.
  if (loses_messages(run.scenario().world) && (world.messages().lost > 0 || network.streams ||
                                               network.corrupt || network.decisions != nullptr))
    history.disturbances.push_back({Time{}, world.calm_since().value_or(world.now())});
  Configurations configurations(history);
  for (const FaultRecord& fault : run.chaos().records()) {
    if (fault.on.empty() || fault.info->harm == Harm::kGone || fault.info == &faults::kHeal)
      continue;
    if (fault.info == &faults::kAction && fault.exact->action->members != Members::kUnchanged)
      configurations.add(fault, world.servers());
    if (!still_persists(fault) && may_hold_back(fault))
      add_disturbance(history, fault.at, end_of_effects(fault, run.scenario().world));
  }
  add_losses(run, tolerance, history);
  add_stops(run, history);
  return history;
}

}  // namespace seedbed::detail
