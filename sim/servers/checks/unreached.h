// Tells the user which names and ports an application has tried in vain, and what to add for them.
#pragma once

#include <string>
#include <vector>

#include "sim/run/run.h"

namespace seedbed::detail {

std::vector<std::string> notes_about_unreached(const Run& run);

}  // namespace seedbed::detail
