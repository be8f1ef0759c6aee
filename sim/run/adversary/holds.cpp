// The moves that hold messages, or keep copies of them.
#include <algorithm>

#include "sim/run/adversary/moves.h"

namespace seedbed::adversary {

Faults Moves::keep_messages(const Occasion& occasion) {
  const bool knows_effect = occasion.cause == Cue::kActs && !detector_.caused_by_actions().empty();
  if (knows_effect && random_.percent(70)) return hold_effect_of_action();
  const NodeId subject = occasion.subject;
  const FaultInfo& kind = random_.percent(50) ? faults::kHold : faults::kReplay;
  const auto count = random_.among<std::uint64_t>({1, 2, 5, 20});
  if (run_.scenario().workload && random_.percent(8)) {
    return {on_links(kind, links_of_clients(), count)};
  }
  constexpr std::uint64_t kMostReplayed = 100;
  if (random_.percent(30)) return {on_links(faults::kReplay, links_of(subject), kMostReplayed)};
  ChosenFault fault = on_links(kind, links_of(subject), count);
  if (random_.percent(60)) fault.only = message_type();
  return {fault};
}

Faults Moves::hold_effect_of_action() {
  const Nodes all = joined_servers(world_);
  ChosenFault fault = on_links(faults::kHold, {all, all}, random_.percent(25) ? 1 : kMostHeld);
  // The types that a protocol uses all the time are the first that its servers handle.
  const auto first_seen = [&](const PayloadType* type) {
    return std::ranges::find(detector_.types(), type);
  };
  const auto& types = detector_.caused_by_actions();
  fault.only =
      (random_.percent(70) ? std::ranges::max(types, {}, first_seen) : random_.among(types))->name;
  return {fault};
}

}  // namespace seedbed::adversary
