// Decides whether the search can explore a protocol at all, and otherwise says why not.
#pragma once

#include "sim/protocol/protocol.h"

namespace seedbed::exhaustive {

/// Throws CannotRun. A plugin without identities passes, because the search then tells its author
/// what to add.
void require_supported(const Protocol& protocol);

}  // namespace seedbed::exhaustive
