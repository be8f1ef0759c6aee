#include "sim/run/invariant_watches.h"

#include <algorithm>
#include <utility>

#include "sim/run/check_selection.h"

namespace seedbed::detail {

InvariantWatches::InvariantWatches(const Scenario& scenario, World& world) {
  const Protocol& protocol = *scenario.protocol;
  for (const MakeWatch make : protocol.watches) {
    WatchBase& watch = *watches_.emplace_back(make());
    watch.configure(scenario.parameters, scenario.world);
    for (const InvariantInfo& info : protocol.invariants) {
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
  for (const InvariantInfo& info : protocol.invariants) {
    const bool watched = std::any_of(watches_.begin(), watches_.end(),
                                     [&](const auto& watch) { return watch->has(info.name); });
    SEEDBED_ASSERT(watched, "the protocol {} has no watch that implements the invariant {}",
                   protocol.name, info.name);
  }
}

Coverage InvariantWatches::coverage(std::string_view invariant) const {
  Coverage all;
  for (const Cloned<WatchBase>& watch : watches_) {
    if (!watch->has(invariant)) continue;
    Coverage one = watch->coverage(invariant);
    if (!one.skipped.empty()) return one;
    if (!all.examined) all = std::move(one);
  }
  return all;
}

void InvariantWatches::look_at_all_servers(const World& world, Report& report) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    for (Cloned<WatchBase>& watch : watches_) {
      const ProcessBase* const process = world.process(n, {}, watch->type());
      if (process != nullptr) watch->look({world, n, {}, *process}, report);
    }
  }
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
