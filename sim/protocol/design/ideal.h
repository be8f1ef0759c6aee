// The ideal form of a service: one object that applies each command atomically. The world keeps its
// process through crashes (sim/world/placement.h), so it needs no disk.
#pragma once

#include <array>
#include <memory>

#include "sim/protocol/design/replication.h"
#include "sim/protocol/protocol.h"

namespace seedbed::detail {

/// A change of leaders does these to calls, even on a perfect network.
inline constexpr std::array kIdealFaultPoints = {
    FaultPointInfo{"call_lost", "an ideal service drops a call"},
    FaultPointInfo{"call_late", "an ideal service applies a call up to two seconds late"},
    FaultPointInfo{"call_repeated", "an ideal service applies a call now, and again later"},
    FaultPointInfo{"response_lost", "an ideal service applies a call without a response"},
};

std::unique_ptr<Replication> make_ideal_form();

}  // namespace seedbed::detail
