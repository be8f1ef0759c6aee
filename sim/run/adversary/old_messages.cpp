#include "sim/run/adversary/old_messages.h"

#include <algorithm>

namespace seedbed::adversary {

void OldMessages::catch_up(const World& world) {
  groups_.resize(world.servers());
  types_.resize(world.servers());
  for (const auto& all = world.archive().messages(); seen_ < all.size(); ++seen_) {
    const detail::MessageArchive::Message& m = all[seen_];
    if (std::max(m.arrival.from, m.arrival.node).value > world.servers()) continue;
    std::vector<Group>& groups = groups_[m.arrival.node.value - 1];
    const auto found = std::find_if(groups.rbegin(), groups.rend(), [&](const Group& group) {
      return group.type == m.type && group.from == m.arrival.from && group.epoch == m.epoch;
    });
    Group& group = found != groups.rend()
                       ? *found
                       : groups.emplace_back(Group{m.type, m.arrival.from, m.epoch});
    std::vector<const PayloadType*>& types = types_[m.arrival.node.value - 1];
    if (group.sent.empty() && std::ranges::count(types, m.type) == 0) types.push_back(m.type);
    group.sent.push_back(m.sent);
    group.has_lost_one |= m.arrives == Time::never();
  }
}

/// A message of a later epoch would only bring the server up to date, so it stays away.
OldMessages::Messages OldMessages::for_server(const Run& run, NodeId server, std::uint32_t percent,
                                              Random& random) {
  const World& world = run.world();
  if (!world.archive().is_on() || !world.is_up(server)) return {};
  catch_up(world);
  std::vector<Group>& groups = groups_[server.value - 1];
  if (groups.empty()) return {};
  const std::vector<const PayloadType*>& types = types_[server.value - 1];
  const PayloadType* const only = random.percent(50) ? random.among(types) : nullptr;
  const std::uint64_t epoch = world.process(server)->epoch();
  Messages chosen;
  for (auto group = groups.rbegin(); group != groups.rend() && chosen.size() < kMostAtOnce;
       ++group) {
    if (group->epoch > epoch || (only != nullptr && group->type != only)) continue;
    const bool is_missed = group->has_lost_one && group->epoch == epoch;
    if (only == nullptr && !is_missed && !random.percent(percent)) continue;
    group->has_lost_one = false;
    const std::uint64_t which = random.below(100);
    const Time sent = which < 60   ? group->sent.back()
                      : which < 75 ? group->sent.front()
                                   : random.among(group->sent);
    chosen.push_back({group->type, group->from, sent});
  }
  random.shuffle(chosen);
  return chosen;
}

}  // namespace seedbed::adversary
