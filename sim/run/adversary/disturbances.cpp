// The faults that have no move of their own. A run repeats one of them, with the strengths that the
// fault's entry in the registry gives to swarms.
#include <algorithm>

#include "sim/run/adversary/moves.h"

namespace seedbed::adversary {

Faults Moves::disturb(NodeId subject, std::uint64_t pattern_seed) {
  using namespace faults;
  SmallVector<const FaultInfo*, 16> kinds = {&kSlow,     &kIsolate,   &kCut,       &kFlap,
                                             &kSwizzle,  &kLoss,      &kDelay,     &kReorder,
                                             &kCorrupt,  &kBandwidth, &kClockJump, &kClockDrift,
                                             &kDiskFull, &kDiskError, &kSyncLies,  &kDiskSlow};
  erase_if(kinds, [&](const FaultInfo* kind) { return !may_inject(run_.scenario(), *kind); });
  if (kinds.empty()) return {};
  Random pattern(pattern_seed);
  const FaultInfo& kind = *pattern.among(kinds);
  Nodes who = {subject};
  const bool is_link = &kind == &kCut || &kind == &kFlap || &kind == &kSwizzle;
  const NodeId other = random_.among(joined_servers(world_));
  if (other != subject && (is_link || random_.percent(25))) who.push_back(other);
  ChosenFault fault = against(kind, who);
  const auto fixed = [](Duration by) { return Range<Duration>{by, by}; };
  if (kind.weather) fault.links = links_of(subject);
  if (&kind == &kSlow) {
    fault.own.edit(&detail::SlowOptions::factor) = {
        random_.among<std::uint64_t>({10'000, 100'000})};
  } else if (&kind == &kFlap || &kind == &kSwizzle) {
    fault.own.edit(&detail::TimeOptions::time) = fixed(20_ms + random_.scaled(1_s, 5));
  } else if (&kind == &kDelay || &kind == &kDiskSlow) {
    fault.own.edit(&detail::TimeOptions::time) = fixed(random_.scaled(1_s, 9));
  } else if (&kind == &kReorder) {
    fault.own.edit(&detail::ReorderOptions::held) = {Probability::percent(20),
                                                     {1_ms, 1_ms * random_.among({50, 500})}};
  } else if (&kind == &kLoss || &kind == &kCorrupt || &kind == &kDiskError) {
    fault.own.edit(&detail::ChanceOptions::chance) =
        Probability::percent(random_.among({10U, 20U, 50U}));
  } else if (&kind == &kBandwidth) {
    fault.own.edit(&detail::BandwidthOptions::rate) = {
        random_.among<std::uint64_t>({100'000, 1'000'000})};
  } else if (&kind == &kClockJump) {
    const Duration jump = random_.scaled(60_s, 9);
    fault.own.edit(&detail::TimeOptions::time) = fixed(random_.percent(50) ? -jump : jump);
  } else if (&kind == &kClockDrift) {
    const std::int64_t ppb = random_.among({-500'000, 200'000, 500'000});
    fault.own.edit(&detail::DriftOptions::ppb) = {ppb, ppb};
  }
  return {fault};
}

}  // namespace seedbed::adversary
