// Chooses the crashes within a command that follows a fault. There are too many such commands to
// search each one fully, and most of their steps repeat those of the first run. So the effort goes
// to the situations that the first run has not been in.
#pragma once

#include <cstdint>
#include <set>
#include <vector>

#include "sim/programs/tracer/crash_states/plans.h"

namespace seedbed::crashes {

/// A hash of the code that made the last two calls, and of the kinds of calls that are unsynced.
using CrashSituation = std::uint64_t;

/// Returns the situation after each call.
std::vector<CrashSituation> situations_of(const tracer::crash::Model& model);
bool has_new_situation(const tracer::crash::Model& model, const std::set<CrashSituation>& known);

struct CrashSample {
  std::size_t after = 0;       // Every crash is at a later point.
  std::size_t new_losses = 0;  // The most crashes that lose something in a new situation.
  std::size_t others = 0;      // The most crashes in known or often repeated situations.
  std::uint64_t seed = 0;
};

/// Returns distinct crashes. Each new situation also gets a few that lose nothing.
std::vector<tracer::crash::Crash> interruptions_of(const tracer::crash::Model& model,
                                                   const std::set<CrashSituation>& known,
                                                   CrashSample sample);

}  // namespace seedbed::crashes
