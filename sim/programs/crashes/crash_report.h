// The result of `seedbed crashes` in each of its formats.
#pragma once

#include <string>

#include "sim/programs/crashes/crashes.h"

namespace seedbed::crashes {

inline constexpr const char* kCrashLegend =
    "A call that is kept has reached the disk, one that is lost has not, and one that is torn\n"
    "has in part. With zeros or garbage, the file has grown without its data. An undated write\n"
    "has left the file's old time. EIO and ENOSPC are errors that Seedbed has injected.";

/// The command that repeats the search.
std::string crashes_command_line(const CrashOptions& options);

/// Such as "all 120 distinct states on ext4 passed". It does not include the verdict.
std::string crashes_headline(const CrashOptions& options, const CrashResult& result);
/// It omits the middle of the calls and of the check's output if they exceed `most_rows` each.
std::string crash_failure_text(const CrashFailure& failure, std::size_t most_rows);

std::string crashes_json(const CrashOptions& options, const CrashResult& result);
std::string crashes_junit(const CrashOptions& options, const CrashResult& result);
std::string crashes_page(const CrashOptions& options, const CrashResult& result);

}  // namespace seedbed::crashes
