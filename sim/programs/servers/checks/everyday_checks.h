// The checks of an application that need no test code. A scenario that does not ask for one gets
// its findings as typed notes, so it need not be tested.
#pragma once

#include <vector>

#include "sim/run/result.h"
#include "sim/verdict/notes.h"

namespace seedbed::servers {

void add_everyday_outcomes(const Run& run, std::vector<CheckOutcome>& outcomes);
void add_everyday_notes(const Run& run, std::vector<verdict::Note>& notes);
void add_everyday_remarks(const Run& run, Result& result);

}  // namespace seedbed::servers
