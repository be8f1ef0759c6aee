// Describes the calls before a crash, and what became of them.
#pragma once

#include <string>
#include <vector>

#include "sim/programs/crashes/checker.h"

namespace seedbed::crashes {

/// Returns a path relative to /data, where the commands run.
std::string short_path(const std::string& path);
/// Returns a text such as "write to db" or "rename of tmp to db".
std::string call_text(const crash::DiskCall& call);
/// Calls are of one kind if the same code makes them, and only numbers in their names differ.
std::string kind_of_call(const crash::DiskCall& call);
/// The index of the first injected error or restart, or else the number of calls.
std::size_t first_fault(const crash::Recording& recording);

/// They begin shortly before the first call that was lost.
std::vector<CrashStep> steps_of(const CrashCase& crashed, const CrashChecker::State& state);

}  // namespace seedbed::crashes
