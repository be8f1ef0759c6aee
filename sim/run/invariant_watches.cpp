#include "sim/run/invariant_watches.h"

#include <algorithm>
#include <utility>

#include "sim/protocol/design/service_process.h"
#include "sim/run/check_selection.h"

namespace seedbed::detail {

/// The invariants of services see all instances. Any other has a copy for each.
static bool spans_components(const WatchBase& watch) {
  return &watch.type() == &ServiceProcess::kType;
}

InvariantWatches::InvariantWatches(const Scenario& scenario, World& world) {
  const Protocol& protocol = *scenario.protocol;
  for (const MakeWatch make : protocol.watches) {
    std::unique_ptr<WatchBase> watch = make();
    if (!scenario.placement || spans_components(*watch)) {
      add(scenario, world, std::move(watch));
      continue;
    }
    for (const PlacedComponent& component : scenario.placement->components) {
      if (&world.prototype(*component.nodes.begin(), component.id).type() != &watch->type())
        continue;
      watch->watch_only(component.id);
      add(scenario, world, watch->clone());
    }
  }
  for (const InvariantInfo& info : protocol.invariants) {
    const bool watched = std::any_of(watches_.begin(), watches_.end(),
                                     [&](const auto& watch) { return watch->has(info.name); });
    // A design's scenario may place no instance of a component.
    SEEDBED_ASSERT(watched || scenario.placement,
                   "the protocol {} has no watch that implements the invariant {}", protocol.name,
                   info.name);
  }
}

void InvariantWatches::add(const Scenario& scenario, World& world,
                           std::unique_ptr<WatchBase> added) {
  WatchBase& watch = *watches_.emplace_back(std::move(added));
  watch.configure(scenario.parameters, scenario.world);
  for (const InvariantInfo& info : scenario.protocol->invariants) {
    if (!is_selected(scenario, info.name) || !reason_not_to_watch(scenario, info).empty()) {
      watch.leave_out(info.name);
    } else if (scenario.names(info.name)) {
      watch.be_strict(info.name);
    } else {
      watch.apply_waiver(info.name, scenario.parameters);
    }
  }
  if (watch.sees_messages()) world.record_exchanges();
}

Coverage InvariantWatches::coverage(std::string_view invariant) const {
  Coverage all{.vacuous_if = "the scenario places no instance of its component"};
  for (const Cloned<WatchBase>& watch : watches_) {
    if (!watch->has(invariant)) continue;
    Coverage one = watch->coverage(invariant);
    if (!one.skipped.empty()) return one;
    if (!all.examined) all = std::move(one);
  }
  return all;
}

void InvariantWatches::look_at(const World& world, Address at, Report& report) {
  for (Cloned<WatchBase>& watch : watches_) {
    if (watch->component() != at.service && !spans_components(*watch)) continue;
    const ProcessBase* const process = world.process(at.node, at.service, watch->type());
    if (process != nullptr) watch->look({world, at.node, at.service, *process}, report);
  }
}

void InvariantWatches::look_at_components(const World& world, const Step& step, Report& report) {
  if (step.kind != Event::Kind::kBoot) return look_at(world, {step.node, step.service}, report);
  for (std::uint32_t s = 0; s < world.services(step.node); ++s)
    look_at(world, {step.node, {static_cast<std::uint8_t>(s)}}, report);
}

void InvariantWatches::look_at_all_servers(const World& world, Report& report) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value)
    look_at_components(world, {Event::Kind::kBoot, n}, report);
}

void InvariantWatches::tell_faults(const World& world, const std::vector<FaultRecord>& faults,
                                   Report& report) {
  for (; faults_told_ < faults.size(); ++faults_told_) {
    if (faults[faults_told_].on.empty()) continue;
    for (Cloned<WatchBase>& watch : watches_) watch->fault(world, faults[faults_told_], report);
  }
}

void InvariantWatches::end(const World& world, Report& report) {
  for (Cloned<WatchBase>& watch : watches_) watch->end(world, report);
}

void InvariantWatches::eventually(const World& world, std::string_view why_not, Report& report) {
  for (Cloned<WatchBase>& watch : watches_) watch->eventually(world, why_not, report);
}

void InvariantWatches::settled(const World& world, Report& report) {
  for (Cloned<WatchBase>& watch : watches_) watch->settled(world, report);
}

void InvariantWatches::identify(StateHasher& hasher) const {
  for (const Cloned<WatchBase>& watch : watches_) watch->identify(hasher);
}

}  // namespace seedbed::detail
