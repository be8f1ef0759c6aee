// What the condition `reaches "PATTERN"` matches.
#pragma once

#include <string_view>

namespace seedbed {

/// A pattern is a part of the name, which `^` and `$` tie to its ends. The point after a call,
/// whose name is "after " and that of the call, matches only a pattern that begins likewise. So
/// does that of a request.
constexpr bool matches_point(std::string_view pattern, std::string_view name) {
  const bool begins = pattern.starts_with('^'), ends = pattern.ends_with('$');
  pattern = pattern.substr(begins, pattern.size() - begins - ends);
  if (name.starts_with("after ") && !pattern.starts_with("after ")) return false;
  if (name.starts_with("request ") && !pattern.starts_with("request ")) return false;
  if (begins) return ends ? name == pattern : name.starts_with(pattern);
  return ends ? name.ends_with(pattern) : name.find(pattern) != name.npos;
}

}  // namespace seedbed
