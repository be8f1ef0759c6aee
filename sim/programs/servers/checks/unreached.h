// Tells the user which names and ports an application has tried in vain, and what to add for them.
#pragma once

#include <string>
#include <vector>

#include "sim/run/run.h"
#include "sim/verdict/notes.h"

namespace seedbed::servers {

std::vector<std::string> notes_about_unreached(const Run& run);

/// Adds the services of the scenario that a caller could never use.
void note_unreachable(const Run& run, std::vector<verdict::Note>& notes);

}  // namespace seedbed::servers
