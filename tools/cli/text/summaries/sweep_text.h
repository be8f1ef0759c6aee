// The results of a sweep, as text.
#pragma once

#include <string>

#include "sim/report/sweep/sweep_report.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

std::string sweep_text(const SweepReport& report);

}  // namespace seedbed::cli
