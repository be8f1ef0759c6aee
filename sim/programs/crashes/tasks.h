// The tasks of each stage of the search.
#pragma once

#include <vector>

#include "sim/programs/crashes/controls.h"
#include "sim/programs/tracer/crash_states/plans.h"

namespace seedbed::crashes {

struct CrashTask {
  CrashStage stage = CrashStage::kPower;
  crash::Plan plan = {};
  std::optional<std::size_t> error = {};  // The number of the sync or the write that fails.
  SharedModel model = {};                 // That of the plan.
  bool follows_whole_run = false;  // It tests the second run after a first one without faults.
};

/// One task of each kind comes first, and the others cover all parts of the run alike.
std::vector<CrashTask> plan_tasks(const CrashControls& controls, std::vector<crash::Plan> plans);
/// Keeps the simplest losses, and of those a sample that depends on the salt.
void keep_sample(std::vector<crash::Plan>& plans, std::size_t most, std::uint64_t salt);

}  // namespace seedbed::crashes
