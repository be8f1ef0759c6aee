// Draws the power failure of a node.
#pragma once

#include <cstdint>

#include "sim/programs/tracer/crash_states/model.h"

namespace seedbed::tracer::crash {

/// Returns a crash after the last call. If it is `torn`, it can be any that the model permits.
/// Otherwise it loses all unsynced data, and keeps only names that some sync may have committed.
Crash random_crash(const Model& model, std::uint64_t bits, bool torn);

}  // namespace seedbed::tracer::crash
