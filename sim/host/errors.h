// The exceptions of the drivers, the exit codes that they stand for, and checked file output.
#pragma once

#include <ios>
#include <stdexcept>
#include <string>
#include <string_view>

namespace seedbed::host {

enum ExitCode : int {
  kAsExpected = 0,
  kNotAsExpected = 1,
  kBadInput = 2,
  kUndecided = 3,
  kOurFault = 4,
  kInterrupted = 130,
};

/// Invalid input: exit 2. what() names the value, its location and the allowed values.
class BadInput : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// A result could not be written, for example to a full disk: exit 4.
class LostResult : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// A run crashed or exceeded a limit, and the command has no result: exit 1.
class RunAborted : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Replaces a file atomically, or appends to it with std::ios::app; throws as fail_to_write does.
void write_file(const std::string& path, std::string_view content, std::ios::openmode mode = {});
/// Describes errno: "trace.txt: write failed: No space left on device".
std::string not_written(std::string_view where);
/// Throws LostResult if errno indicates a full or failed disk, and BadInput otherwise.
[[noreturn]] void fail_to_write(std::string_view where);

}  // namespace seedbed::host
