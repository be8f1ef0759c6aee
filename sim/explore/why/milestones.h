// Where the numbers in a violation's message come from. Of "entry 676, committed in term 235" these
// are the handlers in which a commit index first reached 676, and a term 235, on any server. They
// may lie long before the end and on none of the ways to it: a promise is broken by who never heard
// of it.
//
//   const std::vector<bool> by_handler = milestones(record, violation.message);
#pragma once

#include <string_view>
#include <vector>

#include "sim/explore/why/record.h"

namespace seedbed {

/// Numbers below ten do not count: nearly every field passes them.
std::vector<bool> milestones(const Record& record, std::string_view message);

}  // namespace seedbed
