// The crash states that one task of the search checks.
#pragma once

#include <string>
#include <vector>

#include "sim/programs/crashes/tasks.h"

namespace seedbed::crashes {

struct TaskCases {
  std::vector<CrashCase> all;
  /// Otherwise the check fails even before the loss, which this task must not report.
  bool is_complete = true;
  std::string gap = {};  // What the task cannot test, or "".
};

/// The same task always has the same cases. Throws NotSimulated.
TaskCases cases_of(const CrashTask& task, const CrashControls& controls, CrashChecker& checker);

}  // namespace seedbed::crashes
