// A repaired system may refuse an operation that overlaps a fault. If a shrunk scenario had no
// other operation of that kind, it would then test nothing, and so could never pass.
#pragma once

#include <span>
#include <vector>

#include "sim/explore/shrinking/reproduction.h"

namespace seedbed::shrinking {

/// For each function that `small` calls only during its faults, this adds the first such operation
/// of `all`. Returns one candidate, or none if there is nothing to add. It takes one run.
std::vector<Reproduction::Lists> with_undisturbed_operations(const Reproduction& small,
                                                             std::span<const ListedOperation> all);

}  // namespace seedbed::shrinking
