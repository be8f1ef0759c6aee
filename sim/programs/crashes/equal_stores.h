// A failed sync leaves pages clean, and any later store makes them dirty again. The recorder
// compares contents, so it misses a store of the bytes that are there already.
#pragma once

#include "sim/programs/crashes/checker.h"

namespace seedbed::crashes {

/// Adds those stores to a model whose calls from `start` on were made by the command. It runs the
/// command again with those pages read-only, which changes its course at the first store.
/// Throws NotSimulated if that would take too many runs.
SharedModel with_equal_stores(const SharedModel& model, std::size_t start, crash::Command command,
                              const crash::DiskState& disk, CrashChecker& checker);

}  // namespace seedbed::crashes
