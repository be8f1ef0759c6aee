#include "sim/explore/copies.h"

#include <string>

#include "sim/base/identity.h"

namespace seedbed {

std::uint64_t snapshot_hash(const World& world) {
  StateHasher hasher({});
  hasher(world.digest());
  for (NodeId n{1}; n.value <= world.nodes(); ++n.value) {
    const ProcessBase* const process = world.process(n);
    if (process == nullptr) continue;
    std::string text;
    process->text(text);
    hasher(text);
    process->identify(hasher);  // The hasher skips the fields that have no identity.
  }
  return hasher.hash();
}

}  // namespace seedbed
