// Replacements for the vDSO's functions, as machine code to copy into a program.
#pragma once

#include <cstddef>
#include <span>
#include <string_view>

namespace seedbed::tracer {

struct Stub {
  std::string_view replaces;  // A vDSO symbol.
  std::size_t offset;         // The offset in stub_code().
};

std::span<const char> stub_code();
std::span<const Stub> stubs();

}  // namespace seedbed::tracer
