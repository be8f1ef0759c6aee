// The libFuzzer entry point of `tools/fuzz SECONDS requests`.
#include <cstddef>
#include <cstdint>

#include "tests/fuzz/parser_inputs.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  seedbed::fuzz::try_requests({reinterpret_cast<const char*>(data), size});
  return 0;
}
