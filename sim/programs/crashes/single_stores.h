// A plain recording sees only the sum of the stores between two system calls. But the kernel may
// write a mapped page at any moment, even while it holds a value that a later store replaces.
#pragma once

#include "sim/programs/crashes/checker.h"

namespace seedbed::crashes {

struct SingleStores {
  SharedModel model = {};  // It is null without mappings, or if the traps have failed.
  std::string gap = {};    // Says that stores may be missing and why, or is "".
};

/// Repeats the command that has led to `plain`, with a trap on each store.
SingleStores single_stores(const RecordedRun& plain, crash::Command command,
                           const crash::DiskState& disk, CrashChecker& checker);

}  // namespace seedbed::crashes
