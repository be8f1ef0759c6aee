// Steps a node's wall clock, and tells a process that waits for a time on that clock.
#pragma once

#include "sim/world/world.h"

namespace seedbed {

/// A process receives this as a timer if it lists the type.
struct WallClockJumped {};

inline void step_wall_clock(World& world, NodeId node, Duration by) {
  world.jump_wall_clock(node, by);
  if (!world.is_up(node) || !world.prototype(node).handles(kPayloadType<WallClockJumped>)) return;
  world.inject(node, {}, WallClockJumped{});
}

}  // namespace seedbed
