// The part of a point's name that comes from a path, a log line or an assertion.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace seedbed::os {

inline constexpr std::size_t kLongestPoint = 120;

/// Replaces each word that has a digit with `*`, and whatever would need quoting with one space.
inline std::string point_template(std::string_view text) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  std::string result, word;
  const auto end_word = [&] {
    result += std::ranges::any_of(word, is_digit) ? "*" : word;
    word.clear();
  };
  for (const char c : text) {
    if (is_digit(c) || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z')) {
      word += c;
      continue;
    }
    end_word();
    if (std::string_view("/._-").find(c) != std::string_view::npos) result += c;
    else if (!result.empty() && result.back() != ' ') result += ' ';
  }
  end_word();
  result.resize(std::min(result.size(), kLongestPoint));
  if (result.ends_with(' ')) result.pop_back();
  return result;
}

}  // namespace seedbed::os
