#include "sim/chaos/touched.h"

#include <algorithm>

#include "sim/world/world.h"

namespace seedbed {

bool acts_on_messages(const FaultInfo& fault) {
  return fault.weather || cuts_links(fault) || &fault == &faults::kHold ||
         &fault == &faults::kReplay || &fault == &faults::kBandwidth;
}

std::optional<std::uint64_t> count_touched(const World& world, const UnderWay& under_way) {
  constexpr const FaultInfo* kOnDiskOperations[] = {&faults::kDiskSlow, &faults::kDiskFull,
                                                    &faults::kDiskError, &faults::kSyncLies,
                                                    &faults::kMisdirect};
  const FaultInfo* const info = under_way.fault->info;
  if (cuts_links(*info) && under_way.id == 0) return 0;  // Its links are up at the moment.
  if (acts_on_messages(*info)) return world.network().touched_by(under_way.id);
  if (std::ranges::count(kOnDiskOperations, info) == 0) return std::nullopt;
  return world.touched_by_disk_fault(under_way.id);
}

}  // namespace seedbed
