#include "sim/run/adversary/cues.h"

#include <algorithm>
#include <utility>

namespace seedbed::adversary {

Lookout::Lookout(const Run& run) : servers_(run.world().servers()) {
  const auto& roles = run.scenario().protocol->roles;
  if (!roles.empty()) leading_role_ = roles[0].name;
}

Happening Lookout::see(const World& world, const Step& step, Dice& dice) {
  Happening happening;
  const History& history = world.history();
  if (history.count(Completion::kOk) > acknowledged_) {
    acknowledged_ = history.count(Completion::kOk);
    happening.add(Cue::kAcknowledged);
    happening.ends_a_write = history.completed(history.completions() - 1).function != "read";
  }
  const NodeId n = step.node;
  const Payload handled = world.exchange().handled;
  const bool boots = step.kind == Event::Kind::kBoot;
  if (n.value - 1 >= servers_.size() || step.ran == nullptr || (!handled && !boots)) {
    return happening;
  }
  const ProcessBase* const process = step.ran->process;
  if (process == nullptr) return happening;
  const Seen is{process->role(), process->epoch()};
  const Seen was = std::exchange(servers_[n.value - 1], is);
  happening.server = n;
  happening.role = is.role;
  if (boots) {
    happening.add(Cue::kBoots);
    return happening;
  }
  happening.type = world.payloads().header(handled).type;
  happening.add(Cue::kHandles);
  const bool changes = is.epoch != was.epoch || is.role != was.role;
  if (changes) happening.add(Cue::kChanges);
  if (changes && !is.role.empty() && is.role == leading_role_) {
    happening.add(Cue::kLeads);
    if (n != latest_leader_) former_leader_ = std::exchange(latest_leader_, n);
  }

  const std::uint64_t traits = is.role.size() << 4U | (changes ? 8U : 0U) |
                               (world.is_synced(n) ? 4U : 0U) |
                               std::min<std::size_t>(world.exchange().sent.size(), 2);
  const std::uint64_t kinds = kinds_;
  if (is_rare(scramble(happening.type->id + traits), dice)) happening.add(Cue::kRare);
  if (kinds_ > kinds) note_type(world, *happening.type);
  return happening;
}

/// A kind of average frequency is rare in 1% of its events, and no kind in more than half.
bool Lookout::is_rare(std::uint64_t kind, Dice& dice) {
  const std::uint64_t count = ++counts_[kind % counts_.size()];
  if (count == 1) ++kinds_;
  ++events_;
  return dice.below(std::max(count * kinds_ * 100, events_ * 2)) < events_;
}

void Lookout::note_type(const World& world, const PayloadType& type) {
  if (std::ranges::count(types_, &type) == 0) types_.push_back(&type);
  const bool is_from_server = world.exchange().sender.value - 1 < servers_.size();
  if (is_from_server && std::ranges::count(messages_, &type) == 0) messages_.push_back(&type);
}

bool Wait::ends_at(const Happening& happening, Time now) {
  if (now >= deadline) return true;
  if (times == 0) return happening.server && --skip == 0;
  if (happening.is(Cue::kAcknowledged) && --acknowledgements == 0) return true;
  if (!happening.is(cue) || (server && happening.server != server)) return false;
  if ((type != nullptr && happening.type != type) || (!role.empty() && happening.role != role)) {
    return false;
  }
  if (--times > 0) return false;
  subject = happening.server;
  return skip == 0;
}

}  // namespace seedbed::adversary
