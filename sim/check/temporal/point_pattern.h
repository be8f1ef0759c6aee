// What the condition `reaches "PATTERN"` matches.
#pragma once

#include <string_view>
#include <utility>

namespace seedbed {

/// It precedes each frame of a point's stack: "sync /data/log @ append+0x1c @ main+0x90".
inline constexpr std::string_view kCallerMark = " @ ";

/// Returns what precedes and follows the first mark. A request has no stack, whatever its text is.
constexpr std::pair<std::string_view, std::string_view> split_at_caller(std::string_view text) {
  const std::size_t mark = text.find(kCallerMark);
  if (mark == text.npos || text.starts_with("request ") || text.starts_with("^request "))
    return {text, {}};
  return {text.substr(0, mark), text.substr(mark + kCallerMark.size())};
}

constexpr std::string_view function_of_frame(std::string_view frame) {
  return frame.substr(0, frame.find('+'));
}

/// In a pattern, this stands for the rest of a word, and for any further words that hyphens join to
/// it. Of three asterisks, the first is literal.
inline constexpr std::string_view kAnyWord = "**";

constexpr bool is_in_word(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '*';
}

/// Returns where the pattern ends if the text has it at this place, or else npos.
constexpr std::size_t end_of_match(std::string_view pattern, std::string_view text,
                                   std::size_t at) {
  while (true) {
    std::size_t size = pattern.find(kAnyWord);
    if (size != pattern.npos && pattern.substr(size).starts_with("***")) ++size;
    const std::string_view literal = pattern.substr(0, size);
    if (!text.substr(at).starts_with(literal)) return text.npos;
    at += literal.size();
    if (literal.size() == pattern.size()) return at;
    pattern.remove_prefix(literal.size() + kAnyWord.size());
    std::size_t end = at;
    while (end < text.size() && (is_in_word(text[end]) || text[end] == '-')) ++end;
    // It leaves as many hyphens as the pattern needs before the next other separator.
    for (std::size_t i = 0; i < pattern.size() && (is_in_word(pattern[i]) || pattern[i] == '-');
         ++i) {
      if (pattern[i] == '-' && (end == at || (end = text.rfind('-', end - 1)) == text.npos))
        return text.npos;
    }
    if (end <= at) return text.npos;
    at = end;
  }
}

/// A pattern is a part of the name, which `^` and `$` tie to its ends. The point after a call,
/// whose name is "after " and that of the call, matches only a pattern that begins likewise. So
/// does that of a request.
constexpr bool matches_call(std::string_view pattern, std::string_view name) {
  const bool begins = pattern.starts_with('^'), ends = pattern.ends_with('$');
  pattern = pattern.substr(begins, pattern.size() - begins - ends);
  if (name.starts_with("after ") && !pattern.starts_with("after ")) return false;
  if (name.starts_with("request ") && !pattern.starts_with("request ")) return false;
  for (std::size_t at = 0; at <= (begins ? 0 : name.size()); ++at) {
    const std::size_t end = end_of_match(pattern, name, at);
    if (ends ? end == name.size() : end != name.npos) return true;
  }
  return false;
}

/// A pattern may end with a function or a frame that must be on the stack: "sync /data @ append".
constexpr bool matches_point(std::string_view pattern, std::string_view name) {
  const auto [wanted_call, caller] = split_at_caller(pattern);
  auto rest = split_at_caller(name);
  if (!matches_call(wanted_call, rest.first)) return false;
  while (!caller.empty() && !rest.second.empty()) {
    rest = split_at_caller(rest.second);
    if (rest.first == caller || function_of_frame(rest.first) == caller) return true;
  }
  return caller.empty();
}

}  // namespace seedbed
