// The move that ends the fault phase. What it does lasts through the recovery phase, and stays
// within what the protocol promises to serve through.
#include <algorithm>
#include <array>

#include "sim/run/adversary/moves.h"
#include "sim/run/evaluation/fault_history.h"
#include "sim/run/evaluation/persistent_faults.h"
#include "sim/run/evaluation/recovery.h"

namespace seedbed::adversary {

bool keeps_promise(const Run& run, const ChosenFault& fault) {
  if (fault.info == &faults::kKill) {
    Nodes victims = fault.who.value();
    std::ranges::sort(victims);
    erase_if(victims, [&](NodeId n) { return !run.world().is_up(n); });
    return !victims.empty() && detail::must_recover_without(run, {victims.data(), victims.size()});
  }
  // The other faults are rare here, and may run the protocol's own code, so only a trial can tell.
  Fault whole;
  fault.write_to(whole);
  Run trial = run;
  return trial.begin_fault(whole) && why_no_recovery(trial).empty();
}

Faults Moves::last_move() {
  const Protocol& protocol = *run_.scenario().protocol;
  if (!world_.traitors().empty() || !run_.scenario().promise.recovers) return {};
  Nodes damaged;
  for (const FaultRecord& fault : run_.chaos().records()) {
    if (fault.info->harm != Harm::kNone)
      damaged.insert(damaged.end(), fault.on.begin(), fault.on.end());
  }
  const std::uint64_t which = random_.below(100);
  if (which < (damaged.empty() ? 25 : 60)) {
    return protocol.survives_losses() ? switch_off(damaged) : Faults{};
  }
  if (which >= 55 || !damaged.empty()) return {};
  Faults choices = which < 47 ? persistent_faults() : persistent_actions();
  if (choices.empty()) return {};
  ChosenFault fault = random_.among(choices);
  fault.persists = true;
  return keeps_promise(run_, fault) ? Faults{fault} : Faults{};
}

/// Stops servers permanently, so that a quorum depends on each of the others. If the membership can
/// change, these are all that the protocol can spare, which includes the removed ones.
Faults Moves::switch_off(const Nodes& spared) {
  const Scenario& scenario = run_.scenario();
  const bool leaves = random_.percent(20) && may_inject(scenario, faults::kLeave);
  const FaultInfo& kind = leaves ? faults::kLeave : faults::kKill;
  if (!may_inject(scenario, kind)) return {};
  Nodes candidates = joined_servers(world_);
  const bool has_members = scenario.protocol->members != nullptr;
  const std::size_t most = has_members ? candidates.size() - 1 : (candidates.size() - 1) / 2;
  erase_if(candidates, [&](NodeId n) { return std::ranges::count(spared, n) > 0; });
  random_.shuffle(candidates);
  const auto first = std::ranges::find(candidates, leader());
  if (first != candidates.end() && !spared.empty()) std::iter_swap(first, candidates.begin());
  Nodes victims;
  for (const NodeId n : candidates) {
    if (victims.size() == most) break;
    victims.push_back(n);
    if (!keeps_promise(run_, against(kind, victims))) victims.pop_back();
  }
  return victims.empty() ? Faults{} : Faults{against(kind, victims)};
}

/// The faults of one server that the protocol promises to serve through.
Faults Moves::persistent_faults() {
  using namespace faults;
  const NodeId subject = leader() && random_.percent(75) ? leader() : random_.among(members());
  Nodes others = all_but(subject);
  if (others.empty()) return {};
  random_.shuffle(others);
  if (random_.percent(40)) others.resize(1 + random_.below(others.size()));
  std::ranges::sort(others);
  ChosenFault stall = against(kDiskSlow, {subject});
  stall.own.edit(&detail::TimeOptions::time) = {3600_s, 3600_s};
  Faults choices = {against(kIsolate, {subject}),
                    against(kPause, {subject}),
                    against(kCut, {subject, others.back()}),
                    partition_of(std::array{others, Nodes{subject}}),
                    on_links(kOneWay, {others, {subject}}),
                    on_links(kOneWay, {{subject}, others}),
                    stall};
  erase_if(choices, [&](const ChosenFault& fault) {
    return !may_inject(run_.scenario(), *fault.info) ||
           !detail::time_to_notice(run_.scenario(), *fault.info);
  });
  return choices;
}

Faults Moves::persistent_actions() {
  Faults choices;
  for (const ProtocolAction& action : run_.scenario().protocol->actions) {
    if (action.is_done == nullptr) continue;
    for (const ChosenFault& fault : call(action, some_subject())) choices.push_back(fault);
  }
  return choices;
}

}  // namespace seedbed::adversary
