// A check allows for one operation whose outcome is open, which is the last one. Two faults leave
// two, and one of them precedes reported operations. So such a state is right if the check accepts
// it with or without the reports of those operations.
#pragma once

#include <string>
#include <vector>

#include "sim/programs/crashes/checker.h"

namespace seedbed::crashes {

/// Returns the lines that the program would have completed next at this point.
std::string next_report(const crash::Recording& recording, std::size_t point);

/// The first input is what the program has really printed.
std::vector<std::string> check_inputs_of(const CrashCase& crashed, const SecondRunTraits& traits);

}  // namespace seedbed::crashes
