#include "sim/programs/servers/faults/supervisor.h"

#include "sim/world/world.h"

namespace seedbed::servers {

bool is_available(const World& world, NodeId server, Duration margin) {
  const auto* const supervisor = dynamic_cast<const Supervisor*>(world.process(server));
  return supervisor != nullptr && !world.is_paused(server) &&
         supervisor->is_available(world.now(), margin);
}

}  // namespace seedbed::servers
