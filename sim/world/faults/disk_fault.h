// What goes wrong with disks for a while, on some nodes: chaos adds it to the world and takes it
// away again.
//
//   const std::uint32_t id = world.add_disk_fault({.kind = DiskFault::Kind::kFull, .nodes = {n2}});
//   world.remove_disk_fault(id);
#pragma once

#include <cstdint>
#include <vector>

#include "sim/base/hash.h"
#include "sim/base/ids.h"
#include "sim/base/rng.h"
#include "sim/base/time.h"
#include "sim/world/faults/active_faults.h"

namespace seedbed {

struct DiskFault {
  enum class Kind : std::uint8_t {
    kSlow,    // each sync takes longer
    kFull,    // no room: syncs of slots and logs fail, and writes that make a file longer
    kError,   // a sync, a read of a file, or the reading of everything at boot fails by chance
    kLies,    // syncs are reported as done, and what they wrote stays in a cache that a crash
              // empties; the end of the fault writes it
    kAstray,  // by chance one write of a sync lands on another place
  };
  Kind kind = Kind::kSlow;
  std::uint32_t id = 0;
  std::uint64_t stream = 0;                        // its draws are its own
  Probability chance = Probability::percent(100);  // of each sync (kError: and read)
  Range<Duration> by;                              // kSlow
  std::vector<NodeId> nodes;
  bool persists = false;  // It never ends, so the run does not wait for the syncs that it delays.
};

/// The disk of a service at one instant: what it does is a function of when, not of how often it
/// was asked before.
struct DiskMoment {
  std::uint64_t seed = 0;
  Address whose;
  Time now;

  std::uint64_t draw(std::uint64_t question) const {
    return hash_of(seed ^ question, whose.node.value, whose.service.value,
                   static_cast<std::uint64_t>(now.count()));
  }
};

/// What is wrong with a disk at the moment.
struct DiskCondition {
  bool full = false;
  Probability read_error;
  std::uint64_t bits = 0;  // for the draws: a function of when
};

/// Whether one of the faults of this kind takes effect. Each that does counts the operation.
bool strikes(const ActiveFaults<DiskFault>& faults, DiskFault::Kind kind, const DiskMoment& moment);
/// How much longer a sync takes that begins then.
Duration slowness(const ActiveFaults<DiskFault>& faults, const DiskMoment& moment);
/// It counts no operation, because asking for the condition is none.
DiskCondition condition_of(const ActiveFaults<DiskFault>& faults, const DiskMoment& moment);

}  // namespace seedbed
