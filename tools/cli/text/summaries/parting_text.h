// Prints where two runs diverge, for `diff` and `verify`.
#pragma once

#include "sim/host/diff/run_trace.h"
#include "tools/cli/text/terminal.h"

namespace seedbed::cli {

void print_parting(const Parting& parting);
/// Prints the states of the nodes involved, in both runs, after the last common event.
void print_states(const Parting& parting, const RunName& left, const RunName& right);

}  // namespace seedbed::cli
