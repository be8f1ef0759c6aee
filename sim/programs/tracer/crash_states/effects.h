// Splits the calls of a recording into effects, each of which reaches the disk entirely or not at
// all, and works out which effects need which, and when each becomes durable.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/programs/tracer/crash_states/recording.h"
#include "sim/programs/tracer/crash_states/rules.h"

namespace seedbed::tracer::crash {

/// An index of the effects, which are the same for all file systems, and in the order of the calls.
using EffectId = std::size_t;

struct Effect {
  enum class Kind : std::uint8_t {
    kData,    // The part of a write that lies in one page, or the zeros at the edge of a cut.
    kGrowth,  // The new size for the page before it.
    kCut,     // A resize or a punched hole.
    kName,
    kDeparture,  // A file that has moved to another folder loses its old name.
    kStatus,
    kTime,  // A write changes the time of the last modification.
  };

  Kind kind = Kind::kData;
  std::size_t call = 0;
  os::Extent bytes = {};
  bool appends = false;
  std::uint8_t changed_sectors = 0;   // A bit for each sector of the page whose old bytes change.
  bool is_bound = false;              // It is lost only together with something that it needs.
  bool is_dropped = false;            // A failed sync has marked its page clean.
  std::vector<EffectId> needs = {};   // It cannot persist without these earlier ones.
  std::size_t durable_at = SIZE_MAX;  // From this point on, no crash loses it.
};

std::vector<Effect> effects_of(const Recording& recording, const Rules& rules);

}  // namespace seedbed::tracer::crash
