// The executable and the libraries that a process has mapped, with their symbols.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/programs/tracer/stacks/symbols.h"

namespace seedbed::tracer {

struct LoadedFile {
  std::string stem;                  // "libpython" for /lib/libpython3.11.so.
  std::uint64_t start = 0, end = 0;  // Of its code.
  std::uint64_t bias = 0;            // What the loader has added to its addresses.
  std::shared_ptr<char> bytes;
  Symbols symbols;

  bool has_code_at(std::uint64_t address) const { return start <= address && address < end; }
  /// Returns 0 if the file does not define it.
  std::uint64_t find(std::string_view name) const;
};

std::vector<LoadedFile> loaded_files(pid_t process);
std::string stem_of_module(std::string_view path);
/// Whether this is the stem of an interpreter or a virtual machine.
bool is_interpreter(std::string_view stem);

}  // namespace seedbed::tracer
