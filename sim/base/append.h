// Appends texts and numbers to a string, for the few places that write one line for each event or
// operation. Unlike fmt::format, it parses no format and creates no temporary string.
//
//   append_to(line, "#", number, "  digest=", HexWord{digest});
#pragma once

#include <fmt/format.h>

#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>

namespace seedbed {

/// It is written with all of its 16 digits.
struct HexWord {
  std::uint64_t value;
};

template <class... Parts>
void append_to(std::string& out, const Parts&... parts) {
  const auto append = [&out]<class Part>(const Part& part) {
    if constexpr (std::same_as<Part, HexWord>) {
      char digits[16];
      for (int i = 0; i < 16; ++i) digits[i] = "0123456789abcdef"[part.value >> (60 - 4 * i) & 15];
      out.append(digits, sizeof digits);
    } else if constexpr (std::integral<Part>) {
      const fmt::format_int digits(part);
      out.append(digits.data(), digits.size());
    } else {
      out += std::string_view(part);
    }
  };
  (append(parts), ...);
}

}  // namespace seedbed
