// What one call of a handler received and sent. The world records it only for invariants that ask
// for it (sim/check/invariant.h).
#pragma once

#include <vector>

#include "sim/base/ids.h"
#include "sim/kernel/payload.h"

namespace seedbed {

struct Exchange {
  struct Sent {
    NodeId to;
    Payload payload;
    bool unsynced = false;  // It left at once, without waiting for the node's writes.
  };
  Payload handled;  // The message or the timer's tag; none at a boot.
  NodeId sender;    // Nobody for a timer.
  std::vector<Sent> sent;
};

}  // namespace seedbed
