// Reads the stacks of Python code from the memory of CPython 3.11 to 3.13.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/programs/tracer/stacks/loaded_files.h"

namespace seedbed::tracer {

class PythonStacks {
 public:
  PythonStacks(pid_t process, const LoadedFile& interpreter);

  /// Returns frames such as "emit:app.py:5", from the innermost on. There are none for another
  /// version, or for a thread that runs no Python code.
  std::vector<std::string> stack_of(pid_t thread, std::size_t most) const;

  struct Layout;

 private:
  std::uint64_t runtime_;
  const Layout* layout_ = nullptr;
};

}  // namespace seedbed::tracer
