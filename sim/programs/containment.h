// The check that real programs keep their state where faults can reach it.
#pragma once

#include <optional>

#include "sim/run/run.h"
#include "sim/run/runtime.h"

namespace seedbed {

inline constexpr ServerCheck kContainmentCheck = {
    "containment",
    "A real program changes only the files of its own node, such as those in /data. Other files "
    "survive every fault, so a change to them makes the verdict unknown, unless `with.writable` "
    "lists them."};

/// Returns nothing unless some real program has changed a file outside its node.
std::optional<CheckResult> check_containment(const Run& run);

}  // namespace seedbed
