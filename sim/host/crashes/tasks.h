// The tasks of each stage of the search, and the crash states that each of them checks.
#pragma once

#include <vector>

#include "sim/external/crash/plans.h"
#include "sim/host/crashes/controls.h"

namespace seedbed::host {

struct CrashTask {
  CrashStage stage = CrashStage::kPower;
  crash::Plan plan = {};
  std::optional<std::size_t> error = {};  // The number of the sync or the write that fails.
  SharedModel model = {};                 // That of the plan.
};

struct TaskCases {
  std::vector<CrashCase> all;
  /// Otherwise the check fails even before the loss, which this task must not report.
  bool is_complete = true;
  std::string gap = {};  // See SingleStores.
};

/// One task of each kind comes first, and the others cover all parts of the run alike.
std::vector<CrashTask> plan_tasks(const CrashControls& controls, std::vector<crash::Plan> plans);
/// The same task always has the same cases. Throws NotSimulated.
TaskCases cases_of(const CrashTask& task, const CrashControls& controls, CrashChecker& checker);

}  // namespace seedbed::host
