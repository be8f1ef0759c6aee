// Chooses the crashes that are worth checking. In a long run, all subsets of the unsynced effects
// are too many, but nearly every bug shows when all are lost, or one call, or all but one call, or
// a part of one.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/programs/tracer/crash_states/model.h"

namespace seedbed::tracer::crash {

/// A short description of a crash.
struct Plan {
  enum class Loss : std::uint8_t {
    kNothing,
    kEverything,
    kFile,      // The data and sizes of the effect's file,
    kFileData,  // or only the data.
    kCall,
    kOtherCalls,
    kEffect,
    kGarbage,  // The effect is an append, and garbage takes its place.
    kTornEnd,
    kTornStart,
    kShortEnd,  // The file ends within the effect.
    kTimes,
    kSubset,
  };

  std::size_t point = 0;
  Loss loss = Loss::kNothing;
  EffectId effect = 0;
  /// The offset of a tear. For a subset, it has a bit for each effect that may be lost.
  std::uint64_t detail = 0;
};

struct Plans {
  std::vector<Plan> all;
  bool is_sample = false;  // The model permits further combinations of lost effects.
};

/// The plans at each point. They are most thorough before a sync, an output or the end, when the
/// most is at stake.
Plans plans_of(const Model& model);
Crash crash_of(const Model& model, const Plan& plan);

}  // namespace seedbed::tracer::crash
