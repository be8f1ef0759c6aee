// The HTML report of a sweep (`sweep --report FILE.html`): its verdicts, and the shortest failing
// run for each failure signature.
#pragma once

#include <string>

#include "sim/report/sweep/sweep_report.h"

namespace seedbed::host {

/// Replays the shortest failing runs. `store` holds the sweep's rows.
std::string sweep_page(const SweepReport& report, ResultStore& store, Listener& listener);

}  // namespace seedbed::host
