// The part of JSONPath (RFC 9535) that requests can use: $.a, $['a'], $[0], $[-1], $[*], $..a and
// $[?(@.a.b == 'text')].
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace seedbed::conversation {

struct PathStep {
  enum class Kind : char { kName, kIndex, kAll, kFilter };
  Kind kind = Kind::kName;
  std::string text = {};   // The name, the index, or the dotted names that a filter compares.
  std::string value = {};  // What a filter expects, in JSON.
  bool descends = false;
};

inline std::string_view trimmed(std::string_view text, std::string_view ends = " \t\r\n") {
  text.remove_prefix(std::min(text.find_first_not_of(ends), text.size()));
  return text.substr(0, text.find_last_not_of(ends) + 1);
}

inline std::optional<PathStep> step_in_brackets(std::string_view text) {
  using enum PathStep::Kind;
  const auto is_string = [](std::string_view s) {
    return s.size() > 1 && (s[0] == '\'' || s[0] == '"') &&
           s.find_first_of("'\"\\", 1) == s.size() - 1;
  };
  if (text == "*") return PathStep{kAll};
  if (is_string(text)) return PathStep{kName, std::string(trimmed(text, "'\""))};
  const std::string_view digits = text.substr(text.starts_with('-') ? 1 : 0);
  if (!digits.empty() && digits.size() < 10 && trimmed(digits, "0123456789").empty())
    return PathStep{kIndex, std::string(text)};
  const std::size_t equals = text.find("==");
  if (!text.starts_with('?') || equals == text.npos) return std::nullopt;
  const std::string_view left = trimmed(text.substr(1, equals - 1), "( "),
                         right = trimmed(text.substr(equals + 2), ") ");
  const auto is_word = [](std::string_view s) { return s.find_first_of(" &|'\"(") == s.npos; };
  if (!left.starts_with('@') || !is_word(left) || (!is_string(right) && !is_word(right)))
    return std::nullopt;
  PathStep filter = {kFilter, std::string(left.substr(1)), std::string(right)};
  std::ranges::replace(filter.value, '\'', '"');
  return filter;
}

inline std::optional<std::vector<PathStep>> parse_json_path(std::string_view path) {
  if (!path.starts_with('$')) return std::nullopt;
  std::vector<PathStep> steps;
  for (path.remove_prefix(1); !path.empty();) {
    const std::size_t dots = path.find_first_not_of('.');
    if (dots > 2) return std::nullopt;
    path.remove_prefix(dots);
    const std::string_view text =
        path.substr(0, path[0] == '[' ? path.find(']') + 1 : path.find_first_of(".["));
    std::optional<PathStep> step;
    if (text.starts_with('[') || text == "*") step = step_in_brackets(trimmed(text, "[] "));
    else if (dots > 0 && !text.empty() && text.find_first_of("() ") == text.npos)
      step = {.text = std::string(text)};
    if (!step) return std::nullopt;
    steps.emplace_back(*step).descends = dots == 2;
    path.remove_prefix(text.size());
  }
  return steps;
}

}  // namespace seedbed::conversation
