// A process that wraps a library is copied by replaying its inputs. That is sound only if it
// depends on nothing else, which is also what makes its run's verdict meaningful.
#pragma once

#include "sim/world/world.h"

namespace seedbed::detail {

/// Throws CannotRun, with the likely cause, if a live server behaves differently in a replay.
inline void check_replays(const World& world) {
  for (NodeId n{1}; n.value <= world.servers(); ++n.value) {
    if (const ProcessBase* process = world.process(n)) process->check_replay();
  }
}

}  // namespace seedbed::detail
