// Describes the calls before a crash, and what became of them.
#pragma once

#include <string>
#include <vector>

#include "sim/host/crashes/checker.h"

namespace seedbed::host {

/// Returns a path relative to /data, where the commands run.
std::string short_path(const std::string& path);
/// Returns a text such as "write to db" or "rename of tmp to db".
std::string call_text(const crash::DiskCall& call);
/// The call that has failed with an injected error, or null.
const crash::DiskCall* failed_call(const crash::Recording& recording);

/// They begin shortly before the first call that was lost.
std::vector<CrashStep> steps_of(const CrashCase& crashed);

}  // namespace seedbed::host
