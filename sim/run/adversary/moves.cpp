#include "sim/run/adversary/moves.h"

#include <algorithm>

namespace seedbed::adversary {

static bool is_left_out(const Scenario& scenario, std::string_view name) {
  return scenario.adversary && std::ranges::count(scenario.adversary->without, name) > 0;
}

Nodes joined_servers(const World& world) {
  Nodes nodes;
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (!world.is_spare(n)) nodes.push_back(n);
  }
  return nodes;
}

Nodes claimants(const Run& run) {
  const auto& roles = run.scenario().protocol->roles;
  Nodes nodes;
  for (NodeId n{1}; n.value <= run.world().servers() && !roles.empty(); ++n.value) {
    const ProcessBase* const process = run.world().process(n);
    if (process != nullptr && process->role() == roles[0].name) nodes.push_back(n);
  }
  return nodes;
}

bool may_inject(const Scenario& scenario, const FaultInfo& kind) {
  const bool reorders =
      &kind == &faults::kHold || &kind == &faults::kReplay || &kind == &faults::kRedeliver;
  return scenario.protocol->tolerates(kind) && !is_left_out(scenario, kind.name) &&
         !(reorders && scenario.world.network.streams);
}

Faults Moves::make(Move move, const Occasion& occasion) {
  Faults made = choose(move, occasion);
  const auto is_allowed = [&](const ChosenFault& f) {
    return may_inject(run_.scenario(), *f.info);
  };
  if (!std::ranges::all_of(made, is_allowed)) made.clear();
  return made;
}

Faults Moves::choose(Move move, const Occasion& occasion) {
  const auto [subject, cause, pattern_seed] = occasion;
  const bool has_message =
      cause == Cue::kHolds || cause == Cue::kReleases || cause == Cue::kLateMessage;
  switch (move) {
    case Move::kSplit:
      if (has_message && random_.percent(70)) return split_around_message(occasion);
      return split(subject, pattern_seed);
    case Move::kRotate:
      if (subject && !world_.is_up(subject)) return {};
      return depend_on(subject, /*with_leader=*/cause != Cue::kDamages);
    case Move::kLate: return keep_messages(occasion);
    case Move::kRestart: return restart(subject);
    case Move::kOutage:
      return {against(random_.percent(65) ? faults::kCrash : faults::kPause, {subject})};
    case Move::kFilter: return filter(subject, pattern_seed);
    case Move::kDrift: return drift(subject, pattern_seed);
    case Move::kFreezeOthers: return freeze_others();
    case Move::kAction: return act(subject, pattern_seed);
    case Move::kLoseTail: return lose_tail(subject);
    case Move::kCorruptDisk: return corrupt_disk(subject, pattern_seed);
    case Move::kDisturb: return disturb(subject, pattern_seed);
    case Move::kRequest: break;
  }
  return {};
}

NodeId Moves::some_subject() {
  const NodeId first = leader();
  return first && random_.percent(60) ? first : random_.among(members());
}

Faults Moves::restart(NodeId subject) {
  const bool tears = random_.percent(world_.is_synced(subject) ? 10 : 80) &&
                     may_inject(run_.scenario(), faults::kTornWrite);
  return {against(tears ? faults::kTornWrite : faults::kCrash,
                  random_.percent(12) ? joined_servers(world_) : Nodes{subject})};
}

Faults Moves::filter(NodeId subject, std::uint64_t pattern_seed) {
  const bool duplicates = Random(pattern_seed).percent(30);
  const bool hits_clients = run_.scenario().workload && random_.percent(8);
  ChosenFault fault = on_links(duplicates ? faults::kDuplicate : faults::kLoss,
                               hits_clients ? links_of_clients() : links_of(subject));
  fault.own.edit(&detail::ChanceOptions::chance) = Probability::percent(100);
  if (!hits_clients) fault.only = message_type();
  return {fault};
}

/// The leader's clock runs at one bound, and all others at the other.
Faults Moves::drift(NodeId subject, std::uint64_t pattern_seed) {
  if (const NodeId first = leader()) subject = first;
  const std::int64_t own =
      run_.scenario().adversary->drift_ppb * (Random(pattern_seed).percent(50) ? 1 : -1);
  Faults made = {against(faults::kClockDrift, {subject}),
                 against(faults::kClockDrift, all_but(subject))};
  made[0].own.edit(&detail::DriftOptions::ppb) = {own, own};
  made[1].own.edit(&detail::DriftOptions::ppb) = {-own, -own};
  return made;
}

Faults Moves::freeze_others() {
  Nodes bystanders = all_but(detector_.former_leader());
  for (const NodeId n : claimants(run_)) erase(bystanders, n);
  if (!detector_.former_leader() || bystanders.empty()) return {};
  return {against(faults::kClockFreeze, bystanders)};
}

Faults Moves::act(NodeId subject, std::uint64_t pattern_seed) {
  const auto& actions = run_.scenario().protocol->actions;
  return call(actions[(random_.percent(70) ? pattern_seed : random_.next()) % actions.size()],
              subject);
}

Faults Moves::call(const ProtocolAction& action, NodeId subject) {
  if (is_left_out(run_.scenario(), action.name)) return {};
  Nodes who = joined_servers(world_);
  random_.shuffle(who);
  who.resize(random_.percent(60) ? 1 : 1 + random_.below(who.size()));
  if (who.size() == 1 && random_.percent(20)) who = {subject};
  ChosenFault fault = against(faults::kAction, who);
  fault.action = &action;
  return {fault};
}

Faults Moves::lose_tail(NodeId subject) {
  if (!world_.is_up(subject)) return {};
  ChosenFault fault = against(faults::kLoseTail, {subject});
  fault.own.edit(&detail::CountOptions::count) = random_.among<std::uint64_t>({1, 1, 3, 20});
  return {fault};
}

Faults Moves::corrupt_disk(NodeId subject, std::uint64_t pattern_seed) {
  if (!world_.is_up(subject)) return {};
  if (Random(pattern_seed).percent(25)) {
    ChosenFault fault = against(faults::kMisdirect, {subject});
    fault.own.edit(&detail::ChanceOptions::chance) =
        Probability::percent(random_.among({20U, 100U}));
    return {fault};
  }
  ChosenFault fault = against(faults::kBitRot, {subject});
  fault.own.edit(&detail::CountOptions::count) = random_.among<std::uint64_t>({1, 10, 1000});
  return {fault, against(faults::kCrash, {subject})};
}

Nodes Moves::all_but(NodeId server) const {
  Nodes others = joined_servers(world_);
  erase(others, server);
  return others;
}

Nodes Moves::members() const {
  Nodes nodes = joined_servers(world_);
  if (const auto members = run_.scenario().protocol->members) {
    const ServerSet known = members(world_);
    erase_if(nodes, [&](NodeId n) { return !known.contains(n); });
  }
  return nodes.size() < 2 ? joined_servers(world_) : nodes;
}

NodeId Moves::leader() const {
  NodeId best;
  for (const NodeId n : claimants(run_)) {
    if (!best || world_.process(n)->epoch() > world_.process(best)->epoch()) best = n;
  }
  return best;
}

Links Moves::links_of(NodeId subject) {
  const Nodes all = joined_servers(world_);
  switch (random_.below(5)) {
    case 0: return {all, all};
    case 1: return {all, {subject}};
    case 2: return {{subject}, {random_.among(all)}};
    default: return {{subject}, all};
  }
}

Links Moves::links_of_clients() {
  Nodes clients;
  for (std::uint32_t i = 1; i <= run_.scenario().workload->clients; ++i) {
    clients.push_back({world_.servers() + i});
  }
  const Nodes servers = joined_servers(world_);
  return random_.percent(50) ? Links{clients, servers} : Links{servers, clients};
}

/// Every type is equally likely, which favours the rare ones.
std::string_view Moves::message_type() {
  return detector_.messages().empty() ? "" : random_.among(detector_.messages())->name;
}

}  // namespace seedbed::adversary
