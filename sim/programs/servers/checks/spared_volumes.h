// A shared volume keeps its power while any of its users runs, so a crash of one does not test it.
#pragma once

#include <set>
#include <string>

#include "sim/run/run.h"

namespace seedbed::servers {

/// Returns a remark on each volume of which the scenario's power failures hit only some users.
std::set<std::string> notes_about_spared_volumes(const Run& run);

}  // namespace seedbed::servers
