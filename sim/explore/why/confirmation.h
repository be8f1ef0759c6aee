// Tells causes from coincidences. Any change to a run shifts its later events, so one replay
// without a suspect can avoid a rare failure by chance. A suspect is confirmed as a cause only if
// the failure returns in most of several different replays with it, and in none without it.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/explore/why/past.h"
#include "sim/explore/why/record.h"
#include "sim/explore/why/recurrence.h"

namespace seedbed {

/// The replays make new random choices from the fault on. They stop, without a confirmation, once
/// they have cost `budget`.
bool confirms_fault(const Past& past, const Record& record, std::size_t fault, Recurrence recurs,
                    std::uint64_t budget);
/// The replays have other errors of the clocks: larger ones, or negligible ones.
bool confirms_clocks(const Record& record, Recurrence recurs, std::uint64_t budget);

}  // namespace seedbed
