// The ideal form of a service: one object that applies each command atomically. The world keeps its
// process through crashes (sim/world/placement.h), so it needs no disk.
#pragma once

#include <memory>

#include "sim/protocol/design/replication.h"

namespace seedbed::detail {

std::unique_ptr<Replication> make_ideal_form();

}  // namespace seedbed::detail
