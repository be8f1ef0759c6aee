#include "sim/run/evaluation/disturbances.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/chaos/touched.h"
#include "sim/run/evaluation/persistent_faults.h"
#include "sim/run/evaluation/recovery.h"
#include "sim/run/runtime.h"

namespace seedbed::detail {

namespace {

using verdict::Disturbance;

/// Whether the fault loses nothing, so that all that it holds up goes on after its end.
bool only_delays(const FaultInfo& kind) {
  using namespace faults;
  constexpr const FaultInfo* kKinds[] = {&kDelay, &kDiskSlow, &kPause, &kSlow, &kDelayTimers};
  return std::ranges::count(kKinds, &kind) > 0;
}

/// Whether the fault is within what an ordinary network, disk or clock does.
bool is_slight(const FaultRecord& fault) {
  using namespace faults;
  constexpr std::int64_t kSlightDrift = 10'000'000;  // One percent changes no timeout much.
  constexpr std::uint64_t kFastLink = 1'000'000'000;
  const auto size_of = [](const auto& range) { return std::max(-range.min, range.max); };
  const Fault& exact = *fault.exact;
  if (fault.info == &kDelay || fault.info == &kDiskSlow || fault.info == &kClockJump)
    return size_of(exact.own.get<detail::TimeOptions>().time) <= verdict::kSlightDelay;
  if (fault.info == &kPause || fault.info == &kDelayTimers || fault.info == &kClockFreeze)
    return fault.until && *fault.until - fault.at <= verdict::kSlightDelay;
  if (fault.info == &kReorder)
    return exact.own.get<detail::ReorderOptions>().held.by.max <= verdict::kSlightDelay;
  if (fault.info == &kClockDrift)
    return size_of(exact.own.get<detail::DriftOptions>().ppb) <= kSlightDrift;
  if (fault.info == &kBandwidth)
    return exact.own.get<detail::BandwidthOptions>().rate.bits >= kFastLink;
  if (fault.info == &kSlow) return exact.own.get<detail::SlowOptions>().factor.permille <= 1'000;
  return fault.info == &kDuplicate || fault.info == &kSyncLies;
}

/// A fault that spares most messages is no outage: like a lossy network, it disturbs only by the
/// messages that it picks.
bool picks_messages(const FaultRecord& fault) {
  const bool loses = fault.info == &faults::kLoss || fault.info == &faults::kCorrupt;
  return loses ? fault.exact->own.get<detail::ChanceOptions>().chance.ppb < Probability::kOne
               : fault.info == &faults::kReorder || fault.info == &faults::kHold;
}

Disturbance::Reach reach_of(const FaultRecord& fault, bool has_had_effect) {
  using enum Disturbance::Reach;
  if (!has_had_effect || fault.info == &faults::kHeal) return kNothing;
  return is_slight(fault) ? kOrder : kService;
}

Duration retransmission_in(const WorldConfig& world) {
  return world.network.streams ? world.network.streams->reset_after / 2 : Duration{};
}

Duration aftermath_of(const FaultRecord& fault, const WorldConfig& world) {
  if (fault.info == &faults::kDelay || fault.info == &faults::kDiskSlow)
    return fault.exact->own.get<detail::TimeOptions>().time.max;
  const bool restarts = fault.info == &faults::kDiskError || fault.info == &faults::kDiskFull;
  return restarts ? world.disk.restart : Duration{};
}

Disturbance disturbance_of(const FaultRecord& fault, const Scenario& s, bool has_had_effect) {
  const Fault& exact = *fault.exact;
  const Time healed = exact.persists ? Time::never() : std::max(Time{} + s.duration, fault.at);
  const bool is_loss = fault.info->harm == Harm::kGone;
  return {.kind = fault.info,
          .from = fault.at,
          .until = is_loss ? fault.at : std::min(fault.until.value_or(fault.at), healed),
          .nodes = fault.on,
          .reach = reach_of(fault, has_had_effect),
          .has_struck = cuts_links(*fault.info) ? !fault.on.empty() : has_had_effect,
          .is_open = !fault.until && fault.info->end != nullptr,
          .persists = still_persists(fault),
          .only_delays = only_delays(*fault.info),
          .first_effect = picks_messages(fault) ? Time::never() : fault.at,
          .aftermath = aftermath_of(fault, s.world) + retransmission_in(s.world),
          .entry = fault.entry,
          .is_written = fault.entry < s.chaos.size() && !s.chaos[fault.entry].is_generated,
          .name = fault.name,
          .change = exact.action != nullptr ? exact.action->members : ProtocolAction::Members{},
          .members = exact.who.nodes};
}

void add_persistent(const Run& run, const FaultRecord& fault,
                    verdict::Disturbances::Persistent& all) {
  const bool is_action = fault.info == &faults::kAction;
  const auto notice = is_action ? Duration{} : time_to_notice(run.scenario(), *fault.info);
  all.time_to_notice = std::max(all.time_to_notice, notice.value_or(Duration{}));
  std::string_view objection = notice ? "" : ", and is not in the promise's `serves_through`";
  std::vector<std::string> names;
  for (const NodeId n : impaired_by(fault)) {
    names.push_back(run.world().names()(n));
    if (is_action) continue;
    if (n.value <= run.world().servers()) all.impaired.insert(n);
    else objection = " at a client";
  }
  if (!objection.empty() && all.why_not_served.empty())
    all.why_not_served = fmt::format("`{}` persists{}", fault.name, objection);
  std::string& text = is_action ? all.actions : all.faults;
  text +=
      fmt::format("{}`{}` of {}", text.empty() ? "" : " and ", fault.name, fmt::join(names, ", "));
}

}  // namespace

std::vector<NodeId> impaired_by(const FaultRecord& fault) {
  const Fault& exact = *fault.exact;
  const Link link = exact.on.link.value_or(exact.link);
  if (!link.from.nodes.empty()) {
    return link.to.nodes.size() < link.from.nodes.size() ? link.to.nodes : link.from.nodes;
  }
  std::vector<NodeId> nodes = fault.on;
  if (fault.info == &faults::kCut || fault.info == &faults::kFlap) nodes.pop_back();
  if (exact.partition.kind == PartitionShape::Kind::kGroups) {
    const auto size = [](const std::vector<NodeId>& group) { return group.size(); };
    for (const NodeId n : std::ranges::max(exact.partition.groups, {}, size)) std::erase(nodes, n);
  }
  return nodes;
}

verdict::Disturbances disturbances_of(const Run& run) {
  const World& world = run.world();
  verdict::Disturbances record{.mishaps = world.network().mishaps(),
                               .picked_messages = world.network().picked_messages()};
  // The listed fates of messages stand for the faults of a run that has been written down.
  record.is_lossy =
      record.mishaps.losses() || (record.mishaps.delays() && world.config().network.decisions);
  // A swarm turns `progress` off, also in the files that it writes.
  record.is_network_a_fault = !run.scenario().progress || has_drawn_faults(run.scenario()) ||
                              world.config().network.decisions != nullptr;
  for (const FaultPointCount& point : world.fault_points()) {
    if (point.taken > 0)
      record.last_fault_point = std::max(record.last_fault_point, {point.last_taken});
  }
  record.faults.reserve(run.chaos().records().size());
  for (const FaultRecord& fault : run.chaos().records()) {
    const bool has_had_effect = run.chaos().has_had_effect(world, record.faults.size());
    record.faults.push_back(disturbance_of(fault, run.scenario(), has_had_effect));
    if (fault.info->harm != Harm::kDamaged) continue;
    for (const NodeId n : fault.on) {
      if (!world.is_up(n)) record.stopped.emplace_back(n, Time::never());
    }
  }
  runtime_of(run.scenario()).complete_disturbances(run, record);
  for (std::size_t i = 0; i < record.faults.size(); ++i) {
    if (record.faults[i].persists && record.faults[i].reach == Disturbance::Reach::kService)
      add_persistent(run, run.chaos().records()[i], record.persistent);
  }
  return record;
}

bool has_drawn_faults(const Scenario& scenario) {
  const auto is_drawn = [](const ChaosEntry& entry) { return entry.id.starts_with("swarm-"); };
  return scenario.adversary || scenario.schedule || std::ranges::any_of(scenario.chaos, is_drawn);
}

bool has_optional_faults(const Scenario& scenario) {
  return scenario.adversary || std::ranges::any_of(scenario.chaos, &ChaosEntry::is_generated);
}

Duration longest_backlog(const WorldConfig& world) { return 1_s + retransmission_in(world); }

}  // namespace seedbed::detail

bool seedbed::loses_messages(const WorldConfig& world) {
  const NetworkConfig& network = world.network;
  return network.loss || network.corrupt || network.decisions != nullptr ||
         std::ranges::any_of(network.links, [](const LinkConfig& l) {
           return l.loss.value_or(Loss{}) || l.corrupt.value_or(Probability{});
         });
}

bool seedbed::has_lost(const Run& run, const FaultRecord& fault, NodeId node) {
  const auto disturbance = detail::disturbance_of(fault, run.scenario(), !had_no_effect(fault));
  return detail::disturbances_of(run).has_lost(disturbance, node);
}
