#include <fmt/format.h>

#include "sim/base/text.h"
#include "sim/chaos/common_fields.h"
#include "sim/world/clock_jump.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr std::int64_t kFarthest = (3'600_s * (24 * 365 * 10)).count();

constexpr FaultField kClockJumpFields[] = {
    {"clock_jump", &Fault::who, true, "nodes whose wall clock jumps", "random | 3+ minority | all"},
    {"by", detail::kOwnOption<&detail::TimeOptions::time>, true,
     "size of the jump, such as -500ms..500ms", "-500ms..500ms | 1s..60s | -60s..-1s", -kFarthest,
     kFarthest},
};

constexpr FaultField kClockDriftFields[] = {
    {"clock_drift", &Fault::who, true, "nodes whose clocks drift", "random | 3+ minority | all"},
    {"by", detail::kOwnOption<&detail::DriftOptions::ppb>, true,
     "added drift rate, such as 500ppm or -200ppm..200ppm", "-500ppm..500ppm | 200ppm"},
    kFor};
constexpr FaultField kClockFreezeFields[] = {
    {"clock_freeze", &Fault::who, true, "nodes whose clocks stop", "random | 3+ minority | all"},
    kFor};

/// Of whoever is up: a clock is its machine's, and stays wrong when the node restarts.
void begin_clock_fault(World& world, Firing& firing, ClockFault fault) {
  fault.nodes = hit_living(world, firing);
  if (fault.nodes.empty()) return;
  fault.stream = firing.rng.next();
  firing.under_way.id = world.add_clock_fault(std::move(fault));
}

void begin_clock_drift(World& world, Firing& firing) {
  const Range<std::int64_t> by = firing.fault.own.get<detail::DriftOptions>().ppb;
  begin_clock_fault(world, firing, {.gain_ppb = by});
  const auto ppm = [](std::int64_t ppb) {
    return ppb % 1000 == 0 ? fmt::format("{}ppm", ppb / 1000) : fmt::format("{}ppb", ppb);
  };
  firing.record.detail =
      by.min == by.max ? ppm(by.min) : fmt::format("{}..{}", ppm(by.min), ppm(by.max));
}

void begin_clock_freeze(World& world, Firing& firing) {
  begin_clock_fault(world, firing, {.freeze = true});
}

void end_clock_fault(World& world, const UnderWay& under_way) {
  if (under_way.id != 0) world.remove_clock_fault(under_way.id);
}

void begin_clock_jump(World& world, Firing& firing) {
  for (const NodeId n : hit_living(world, firing)) {
    const Duration by =
        pick(hash_of(firing.rng.next(), n.value), firing.fault.own.get<detail::TimeOptions>().time);
    step_wall_clock(world, n, by);
    firing.record.detail += (firing.record.detail.empty() ? "" : " ") + to_text(by);
    if (firing.record.on.size() == 1) firing.exact.own.edit(&detail::TimeOptions::time) = {by, by};
  }
}

}  // namespace

constinit const FaultInfo faults::kClockJump = {
    .name = "clock_jump",
    .about = "A node's wall clock jumps. Its monotonic clock and timers are not affected.",
    .source = "Jepsen, nemesis time (bump-time)",
    .fields = kClockJumpFields,
    .begin = begin_clock_jump,
};

constinit const FaultInfo faults::kClockDrift = {
    .name = "clock_drift",
    .about =
        "A node's monotonic and wall clocks run faster or slower for the duration of the fault. "
        "Pending timers fire earlier or later accordingly.",
    .source =
        "Jepsen, nemesis time (strobe-time); Marzullo, Owicki 1983, Maintaining the Time in a "
        "Distributed System",
    .fields = kClockDriftFields,
    .begin = begin_clock_drift,
    .end = end_clock_fault,
    .once = true,
};

constinit const FaultInfo faults::kClockFreeze = {
    .name = "clock_freeze",
    .about =
        "A node's monotonic clock, wall clock and timers stop, as in a suspended virtual machine, "
        "while messages and disk operations continue. Afterwards, both clocks are behind.",
    .source = "VMware 2011, Timekeeping in VMware Virtual Machines",
    .fields = kClockFreezeFields,
    .begin = begin_clock_freeze,
    .end = end_clock_fault,
};

}  // namespace seedbed
