// Holds one thread of a real server, while its other threads run on.
#include "sim/chaos/common_fields.h"
#include "sim/programs/servers/faults/supervisor.h"
#include "sim/world/world.h"

namespace seedbed {

namespace {

constexpr FaultField kStallFields[] = {
    {"stall", &Fault::who, true, "servers on each of which one thread is held", "random"},
    {"for", &Fault::lasts, false, "time for which it is held (default: until `duration` ends)",
     "1ms..1s"}};

void begin_stall(World& world, Firing& firing) {
  hit_living(world, firing);
  const auto is_missed = [&](NodeId n) {
    return n.value > world.servers() || world.process(n)->role() == kDown;
  };
  std::erase_if(firing.under_way.hits, [&](const auto& hit) { return is_missed(hit.node); });
  std::erase_if(firing.record.on, is_missed);
  for (const NodeId n : firing.record.on) world.inject(n, ServiceId{}, servers::StallThread{});
}

void end_stall(World& world, const UnderWay& under_way) {
  for (const auto& [n, incarnation] : under_way.hits) {
    if (!world.is_up(n) || world.incarnation(n) != incarnation) continue;
    world.inject(n, ServiceId{}, servers::EndOfStall{});
  }
}

}  // namespace

constinit const FaultInfo faults::kStall = {
    .name = "stall",
    .about =
        "One thread of a real server is held before a write, sync, send or log line, while the "
        "others run on. It is the thread that has met the condition `reaches`, or else the next "
        "one to make such a call.",
    .source = "gofail, the action sleep; Gunawi et al., FAST 2018, Fail-Slow at Scale",
    .fields = kStallFields,
    .begin = begin_stall,
    .end = end_stall,
    .needs_servers = true,
};

}  // namespace seedbed
