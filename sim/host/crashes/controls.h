// The runs without faults that tell whether a verdict on crash states would mean anything.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/host/crashes/interruptions.h"
#include "sim/host/crashes/single_stores.h"

namespace seedbed::host {

struct CrashControls {
  CrashChecker::State start;  // After the setup.
  SharedModel model;
  SingleStores stores;
  std::set<CrashSituation> situations;  // Those of both recordings.
  std::size_t syncs = 0, allocations = 0;
  std::string failure;             // That of the setup or the run, or "".
  std::string no_verdict;          // Why the search is pointless, or "".
  std::string no_pass;             // Why it can only fail, or "".
  bool accepts_second_run = true;  // The check passes after one, even if that refuses to work.
  std::set<CrashStage> skipped;
  std::vector<std::string> notes;
};

/// Runs the setup and records the run. Throws BadInput if one of them fails.
CrashControls run_controls(const CrashOptions& options, CrashChecker& checker);

}  // namespace seedbed::host
