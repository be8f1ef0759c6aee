#include "sim/run/adversary/cues.h"

#include <algorithm>
#include <utility>

namespace seedbed::adversary {

static void add_once(std::vector<const PayloadType*>& types, const PayloadType* type) {
  if (std::ranges::count(types, type) == 0) types.push_back(type);
}

static bool matches(const Fault& fault, NodeId from, NodeId to, const PayloadType& type) {
  const Link& link = *fault.on.link;
  return std::ranges::count(link.from.nodes, from) > 0 &&
         std::ranges::count(link.to.nodes, to) > 0 &&
         (fault.only.empty() || fault.only == type.name);
}

CueDetector::CueDetector(const Run& run) : servers_(run.world().servers()) {
  const auto& roles = run.scenario().protocol->roles;
  if (!roles.empty()) leading_role_ = roles[0].name;
}

EventCues CueDetector::see(const World& world, const Step& step, Random& random) {
  EventCues event;
  const History& history = world.history();
  if (history.count(Completion::kOk) > acknowledged_) {
    acknowledged_ = history.count(Completion::kOk);
    event.add(Cue::kAcknowledged);
    const auto& operation = history.completed(history.completions() - 1);
    if (operation.function != "read") event.written = operation.command.key;
  }
  const NodeId n = step.node;
  const Payload handled = world.exchange().handled;
  const bool boots = step.kind == Event::Kind::kBoot;
  if (n.value - 1 >= servers_.size() || step.ran == nullptr || (!handled && !boots)) {
    return event;
  }
  const ProcessBase* const process = step.ran->process;
  if (process == nullptr) return event;
  const Seen is{process->role(), process->epoch()};
  const Seen was = std::exchange(servers_[n.value - 1], is);
  event.server = n;
  event.role = is.role;
  event.leads = !is.role.empty() && is.role == leading_role_;
  if (field_ && field_->has_changed(n, *process)) event.add(Cue::kField);
  if (boots) {
    event.add(Cue::kBoots);
    return event;
  }
  event.type = world.payloads().header(handled).type;
  event.add(Cue::kHandles);
  if (!world.is_synced(n)) event.add(Cue::kUnsynced);
  if (world.exchange().sender.value > servers_.size()) event.add(Cue::kRequested);
  if (is_late(world.exchange().sender, n, *event.type)) event.add(Cue::kLateMessage);
  if (world.now() == acted_at_) {
    for (const Exchange::Sent& sent : world.exchange().sent) {
      if (sent.to.value <= servers_.size())
        add_once(caused_, world.payloads().header(sent.payload).type);
    }
  }
  const bool changes = is.epoch != was.epoch || is.role != was.role;
  if (changes) event.add(Cue::kChanges);
  if (changes && event.leads) {
    event.add(Cue::kLeads);
    if (n != latest_leader_) former_leader_ = std::exchange(latest_leader_, n);
  }

  const std::uint64_t traits = is.role.size() << 4U | (changes ? 8U : 0U) |
                               (event.is(Cue::kUnsynced) ? 0U : 4U) |
                               std::min<std::size_t>(world.exchange().sent.size(), 2);
  const std::uint64_t kinds = kinds_;
  if (is_rare(scramble(event.type->id + traits), random)) event.add(Cue::kRare);
  if (kinds_ > kinds) note_type(world, *event.type);
  return event;
}

/// A kind of average frequency is rare in 1% of its events, and no kind in more than half.
bool CueDetector::is_rare(std::uint64_t kind, Random& random) {
  const std::uint64_t count = ++counts_[kind % counts_.size()];
  if (count == 1) ++kinds_;
  ++events_;
  return random.below(std::max(count * kinds_ * 100, events_ * 2)) < events_;
}

void CueDetector::expect_late_messages(const FaultRecord& fault) {
  constexpr std::uint64_t kFirstFew = 3;
  released_ = fault.exact;
  late_messages_ = std::min(fault.touched.value_or(0), kFirstFew);
}

/// Messages carry no mark, so the first ones that match the fault are taken for the late ones.
bool CueDetector::is_late(NodeId from, NodeId to, const PayloadType& type) {
  if (late_messages_ == 0 || !matches(*released_, from, to, type)) return false;
  --late_messages_;
  return true;
}

void CueDetector::note_type(const World& world, const PayloadType& type) {
  add_once(types_, &type);
  if (world.exchange().sender.value - 1 < servers_.size()) add_once(messages_, &type);
}

}  // namespace seedbed::adversary
