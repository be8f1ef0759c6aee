#include "sim/servers/search/variable_words.h"

#include <algorithm>

#include "sim/check/temporal/point_pattern.h"

namespace seedbed::detail {

std::vector<std::string> tokens_of(std::string_view name) {
  std::vector<std::string> tokens;
  for (const char c : name) {
    if (tokens.empty() || !is_in_word(c) || !is_in_word(tokens.back()[0])) tokens.emplace_back();
    tokens.back() += c;
  }
  return tokens;
}

/// Returns the names that the other recording lacks, without the words that it lacks. Such a word
/// keeps its first `stem` letters, as in "tmp**".
static std::set<std::string> masked_names(const std::set<std::string>& own,
                                          const std::set<std::string>& other, std::size_t stem) {
  std::set<std::string> words, masked;
  for (const std::string& name : other)
    std::ranges::copy(tokens_of(name), std::inserter(words, words.end()));
  for (const std::string& name : own) {
    std::string pattern;
    for (const std::string& token : tokens_of(name)) {
      if (words.contains(token) || token == "*" || !is_in_word(token[0])) pattern += token;
      else pattern += token.substr(0, std::min(stem, token.find('*'))).append(kAnyWord);
    }
    if (pattern != name) masked.insert(pattern);
  }
  return masked;
}

std::set<std::string> variable_parts(const std::set<std::string>& first,
                                     const std::set<std::string>& second) {
  std::set<std::string> parts;
  const auto is_ambiguous = [&](const std::string& part) {
    return std::ranges::any_of(first, [&](const std::string& name) {
      for (std::size_t at = 0; at < name.size() && second.contains(name); ++at) {
        // A word with a digit is variable anyway.
        const std::size_t end = end_of_match(part, name, at);
        if (end != name.npos && tokens_of(name.substr(0, end)).back().find('*') == name.npos)
          return true;
      }
      return false;
    });
  };
  for (const std::size_t stem : {0U, 3U}) {
    for (std::string pattern : masked_names(first, second, stem)) {
      // The second recording may only have missed the point, so it must have a counterpart.
      const auto is_counterpart = [&](const std::string& name) {
        return !first.contains(name) && end_of_match(pattern, name, 0) == name.size();
      };
      if (generalized(pattern, parts) != pattern || std::ranges::none_of(second, is_counterpart))
        continue;
      pattern.resize(pattern.rfind(kAnyWord) + kAnyWord.size());
      for (std::size_t from = pattern.find(kAnyWord); from-- > 0;) {
        const bool may_begin = pattern[from] == '/' || (from == 0 && pattern.starts_with("log "));
        if (!may_begin || is_ambiguous(pattern.substr(from))) continue;
        parts.insert(pattern.substr(from));
        break;
      }
    }
  }
  return parts;
}

std::string generalized(std::string name, const std::set<std::string>& parts) {
  for (const std::string& part : parts) {
    for (std::size_t at = 0;
         !name.starts_with("request ") && at < split_at_caller(name).first.size(); ++at) {
      if (const std::size_t end = end_of_match(part, name, at); end != name.npos)
        name.replace(at, end - at, part);
    }
  }
  return name;
}

}  // namespace seedbed::detail
