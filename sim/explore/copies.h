// Tells whether a copy of a run has stayed independent of its original. A process that changes
// something through a std::shared_ptr shares that with its copies.
//
//   const std::uint64_t before = snapshot_hash(run.world());
//   Run(run).to_end();
//   const bool is_shared = snapshot_hash(run.world()) != before;
#pragma once

#include <cstdint>

#include "sim/world/world.h"

namespace seedbed {

/// Hashes the digest, and as much of each process as its `describe` and its `identity` reveal.
std::uint64_t snapshot_hash(const World& world);

}  // namespace seedbed
