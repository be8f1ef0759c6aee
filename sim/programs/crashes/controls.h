// The runs without faults that tell whether a verdict on crash states would mean anything.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/programs/crashes/interruptions.h"
#include "sim/programs/crashes/single_stores.h"

namespace seedbed::crashes {

struct CrashControls {
  CrashChecker::State start;  // After the setup.
  SharedModel model;
  SingleStores stores;
  std::set<CrashSituation> situations;  // Those of both recordings.
  /// A second run without faults. It has no model if it gets into no other situation.
  RecordedRun second;
  std::size_t syncs = 0, allocations = 0;
  std::string failure;               // That of the setup or the run, or "".
  std::string no_verdict;            // Why the search is pointless, or "".
  std::vector<std::string> no_pass;  // Why it can only fail. The first is the most important.
  bool accepts_second_run = true;    // The check passes after one, even if that refuses to work.
  bool repeats_finished_run = true;  // Otherwise the user has skipped `rerun`.
  std::set<CrashStage> skipped;
  std::vector<std::string> notes;
};

/// Describes a change of one of these paths, which are not on the disk. Returns "" if there are
/// none.
std::string change_outside(std::string_view who, const std::set<std::string>& paths);

/// Runs the setup and records the run. Throws BadInput if one of them fails.
CrashControls run_controls(const CrashOptions& options, CrashChecker& checker);

}  // namespace seedbed::crashes
