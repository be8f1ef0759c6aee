#include "sim/world/faults/disk_fault.h"

#include <algorithm>

namespace seedbed {

namespace {

constexpr std::uint64_t kSlow = hash_text("slow");
// Indexed by DiskFault::Kind.
constexpr std::uint64_t kStrikes[] = {kSlow, hash_text("full"), hash_text("sync error"),
                                      hash_text("lies"), hash_text("astray")};

void each_strike(const ActiveFaults<DiskFault>& faults, DiskFault::Kind kind,
                 const DiskMoment& moment, auto visit) {
  const std::uint64_t draw = moment.draw(kStrikes[static_cast<std::size_t>(kind)]);
  faults.each_on(moment.whose.node, [&](const DiskFault& fault) {
    if (fault.kind == kind && decide(hash_of(draw, fault.stream), fault.chance)) visit(fault);
  });
}

}  // namespace

bool strikes(const ActiveFaults<DiskFault>& faults, DiskFault::Kind kind,
             const DiskMoment& moment) {
  bool any = false;
  each_strike(faults, kind, moment, [&](const DiskFault& fault) {
    faults.touch(fault);
    any = true;
  });
  return any;
}

Duration slowness(const ActiveFaults<DiskFault>& faults, const DiskMoment& moment) {
  Duration longer;
  faults.each_on(moment.whose.node, [&](const DiskFault& fault) {
    if (fault.kind != DiskFault::Kind::kSlow) return;
    faults.touch(fault);
    longer += pick(hash_of(moment.draw(kSlow), fault.stream), fault.by);
  });
  return longer;
}

DiskCondition condition_of(const ActiveFaults<DiskFault>& faults, const DiskMoment& moment) {
  DiskCondition condition;
  if (faults.empty()) return condition;
  each_strike(faults, DiskFault::Kind::kFull, moment, [&](auto&) { condition.full = true; });
  condition.bits = moment.draw(hash_text("read error"));
  faults.each_on(moment.whose.node, [&](const DiskFault& fault) {
    if (fault.kind != DiskFault::Kind::kError) return;
    condition.read_error = std::max(condition.read_error, fault.chance);
  });
  return condition;
}

}  // namespace seedbed
