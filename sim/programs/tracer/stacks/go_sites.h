// Finds where a Go program uses a lock, a channel or an atomic operation, or starts a goroutine.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/programs/tracer/stacks/symbols.h"

namespace seedbed::tracer {

/// Returns names such as "send in main.work+0x2c", by the address of each instruction. Throws
/// NotSimulated unless the file has the tables of Go 1.18 or later.
std::map<std::uint64_t, std::string> go_sites_in(const Symbols& file);

}  // namespace seedbed::tracer
