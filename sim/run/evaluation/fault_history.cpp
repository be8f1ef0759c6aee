#include "sim/run/evaluation/fault_history.h"

#include <algorithm>

#include "sim/run/evaluation/persistent_faults.h"
#include "sim/run/evaluation/recovery.h"

namespace seedbed::detail {

namespace {

using Members = ProtocolAction::Members;
using verdict::FaultHistory;

/// A request may fail at any step, so each configuration so far may stay, or change.
void add_configurations(const FaultRecord& request, std::uint32_t servers, FaultHistory& history) {
  constexpr std::size_t kMost = 1'024;
  const Members change = request.exact->action->members;
  std::set<NodeId> named(request.exact->who.nodes.begin(), request.exact->who.nodes.end());
  std::erase_if(named, [&](NodeId n) { return n.value > servers; });
  auto& all = history.configurations;
  const auto add = [&](std::set<NodeId> members) {
    if (members.empty() || std::ranges::find(all, members) != all.end()) return;
    if (all.size() < kMost) all.push_back(std::move(members));
    else history.has_other_configurations = true;
  };
  if (change == Members::kReplaced) return add(named);
  for (const NodeId n : named) {
    for (std::size_t i = 0, before = all.size(); i < before; ++i) {
      std::set<NodeId> members = all[i];
      if (change == Members::kAdded) members.insert(n);
      if (change == Members::kRemoved) members.erase(n);
      add(std::move(members));
    }
  }
}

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
  const Range<std::int64_t> drift = fault.exact->drift_ppb;
  return fault.info != &faults::kClockDrift || std::max(-drift.min, drift.max) > kSlightDrift;
}

/// A delayed message, a slow fsync, a restart or a stream's retransmission may follow its fault.
Time end_of_effects(const FaultRecord& fault, const WorldConfig& world) {
  Time end = std::max(fault.at, fault.until.value_or(fault.at));
  if (fault.info == &faults::kDelay || fault.info == &faults::kDiskSlow) end += fault.exact->by.max;
  if (fault.info == &faults::kDiskError || fault.info == &faults::kDiskFull)
    end += world.disk.restart;
  return world.network.streams ? end + world.network.streams->reset_after / 2 : end;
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
  for (const FaultRecord& fault : run.chaos().records()) {
    if (fault.on.empty() || fault.info->harm == Harm::kGone || fault.info == &faults::kHeal)
      continue;
    const ProtocolAction* const action = fault.exact->action;
    if (action != nullptr && action->members != Members::kUnchanged)
      add_configurations(fault, world.servers(), history);
    if (!still_persists(fault) && may_hold_back(fault))
      history.disturbances.push_back({fault.at, end_of_effects(fault, run.scenario().world)});
  }
  add_losses(run, tolerance, history);
  add_stops(run, history);
  return history;
}

}  // namespace seedbed::detail
