// Updates the ends of the links that follow the servers' roles.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "sim/chaos/selector.h"
#include "sim/run/run.h"

namespace seedbed::detail {

class LinkMover : public MonitorOf<LinkMover> {
 public:
  bool after_event(Run& run, const Step& /*step*/) override {
    World& world = run.world();
    const std::uint64_t changes = world.role_changes().size();
    if (std::exchange(moved_at_, changes) == changes) return true;
    for (const MovingLink& link : run.scenario().moving_links) {
      // The stream is the same each time, so that `random` stays where it is.
      Rng rng(hash_of(run.scenario().world.seed, hash_text("link"), link.index));
      const std::vector<NodeId> from = resolve(link.ends.from, world, rng);
      world.move_link(link.index, from, resolve(link.ends.to, world, rng));
    }
    return true;
  }

 private:
  std::optional<std::uint64_t> moved_at_;  // The number of role changes at that time.
};

}  // namespace seedbed::detail
