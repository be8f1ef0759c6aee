// The wall-clock time and the memory that one run takes.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/base/os/platform.h"
#include "sim/run/run.h"

namespace seedbed::host {

/// Construct it before the run, because it counts memory from then on.
struct RunCosts {
  double wall_s = 0;
  double check_wall_s = 0;
  /// What this process needed most of at any time, beyond what it had before the run: the engine,
  /// the processes and the history; in pages.
  std::size_t memory_bytes = 0;
  /// The same, for each node, clients included.
  std::size_t bytes_a_node(const World& world) const { return memory_bytes / world.nodes(); }

  std::size_t before = os::peak_memory();
};

}  // namespace seedbed::host
