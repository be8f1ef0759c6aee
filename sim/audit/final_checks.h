// Evaluates the invariants that need the end of a run, either for good or with a copy of their
// watches, to see whether the run may end.
#pragma once

#include <string_view>

#include "sim/run/run.h"

namespace seedbed::detail {

void check_final_state(Run& run, InvariantWatches& invariants, Report& report);
void check_liveness(const Run& run, InvariantWatches& invariants, Report& report);
/// Why the hook `eventually` does not apply, or "".
std::string_view why_not_eventually(const Run& run);
/// How much longer the run should wait for an invariant that does not hold yet.
Duration time_to_settle(Run& run);

}  // namespace seedbed::detail
