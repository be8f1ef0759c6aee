// The moment at which the liveness invariants are due, in a run that lasts longer than that.
#pragma once

namespace seedbed {
class Run;
}

namespace seedbed::detail {

/// Checks them if the time in the scenario's `promise.recovery` is over, and otherwise schedules an
/// early action `kEnd` for that moment. Call this when the faults end, and at each such action.
void watch_liveness_deadline(Run& run);

}  // namespace seedbed::detail
