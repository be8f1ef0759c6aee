// How a protocol whose nodes are real programs, but no network servers, finds its runtime.
#pragma once

#include "sim/protocol/built_in_hooks.h"

namespace seedbed::nodes {

/// sim/programs/maelstrom/runtime.cpp defines it, because it needs the layers above the protocols.
const detail::Runtime& runtime();

}  // namespace seedbed::nodes
