// Functions on text that the readers of requests share with tools/http.
#pragma once

#include <utf8cpp/utf8.h>

#include <charconv>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/ascii.h"

namespace seedbed::conversation {

inline std::optional<char32_t> hexadecimal(std::string_view digits) {
  unsigned code = 0;
  const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), code, 16);
  return error == std::errc() && end == digits.data() + digits.size()
             ? std::optional<char32_t>(code)
             : std::nullopt;
}

/// Whether the code is one of Unicode, and no half of a surrogate pair.
inline bool is_character(char32_t code) { return code <= 0x10ffff && code >> 11 != 0xd800 >> 11; }

/// Returns the character of a surrogate pair of UTF-16, or the first half if the second is wrong.
inline char32_t joined(char32_t high, char32_t low) {
  return low >> 10 == 0xdc00 >> 10 ? 0x10000 + ((high & 0x3ff) << 10 | (low & 0x3ff)) : high;
}

inline std::string in_utf8(char32_t code) {
  std::string bytes;
  utf8::unchecked::append(code, std::back_inserter(bytes));
  return bytes;
}

}  // namespace seedbed::conversation
