#include "sim/servers/search/variable_words.h"

#include <algorithm>

#include "sim/servers/search/point.h"

namespace seedbed::detail {

std::vector<std::string> tokens_of(std::string_view name) {
  std::vector<std::string> tokens;
  for (const char c : name) {
    if (tokens.empty() || !is_in_word(c) || !is_in_word(tokens.back()[0])) tokens.emplace_back();
    tokens.back() += c;
  }
  return tokens;
}

/// Replaces all other words. Each keeps its first `stem` letters, as in "tmp**", or its first `*`.
static std::string masked_name(const std::string& name, const std::set<std::string>& words,
                               std::size_t stem) {
  std::string pattern;
  for (const std::string& token : tokens_of(name)) {
    const bool stays = words.contains(token) || token == "*" || token.ends_with(kAnyWord);
    const std::size_t kept = std::min(stem, std::max<std::size_t>(token.find('*'), 1));
    pattern += stays || !is_in_word(token[0]) || kept >= token.size()
                   ? token
                   : token.substr(0, kept).append(kAnyWord);
  }
  // A random name may contain hyphens, so the first pattern in it stands for all of its rest.
  for (std::size_t at = 0; (at = pattern.find(kAnyWord, at)) != pattern.npos;) {
    at += pattern.substr(at).starts_with("***") ? kAnyWord.size() + 1 : kAnyWord.size();
    pattern.erase(at, end_of_match(kAnyWord, pattern, at - 1) - at);
  }
  return pattern;
}

/// Returns the names that the other recording lacks, without the words that it lacks.
static std::set<std::string> masked_names(const std::set<std::string>& own,
                                          const std::set<std::string>& other, std::size_t stem) {
  std::set<std::string> words, masked;
  for (const std::string& name : other)
    std::ranges::copy(tokens_of(name), std::inserter(words, words.end()));
  for (const std::string& name : own) {
    if (const std::string pattern = masked_name(name, words, stem); pattern != name)
      masked.insert(pattern);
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
        if (end != name.npos && name.find('*', at) >= end) return true;
      }
      return false;
    });
  };
  for (const std::size_t stem : {0U, 3U}) {
    // The shortest patterns are the widest, and make most of the others redundant.
    std::vector<std::string> patterns;
    std::ranges::copy(masked_names(first, second, stem), std::back_inserter(patterns));
    std::ranges::stable_sort(patterns, {}, &std::string::size);
    for (std::string pattern : patterns) {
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

void LaterFileNames::add_fixed(std::string_view name) {
  std::ranges::copy(tokens_of(name), std::inserter(words_, words_.end()));
}

std::string LaterFileNames::name_for(std::string point, std::uint64_t run) {
  constexpr int kMostInFolder = 4;
  const PointName parsed(point);
  if (!parsed.is_on_disk()) return point;
  const std::string& path = parsed.subject;
  const auto [entry, is_new] = paths_.try_emplace(path, run, path);
  auto& [first_run, name] = entry->second;
  if (first_run != run) return point;
  if (is_new) {
    const std::string narrow = masked_name(path, words_, 3), wide = masked_name(path, words_, 0);
    const std::string folder = wide.substr(0, wide.rfind('/') + 1);
    if (++shapes_[narrow] > 1) name = narrow;
    else if (wide != path && ++shapes_[folder] > kMostInFolder) name = wide;
  }
  return point.replace(split_at_caller(point).first.size() - path.size(), path.size(), name);
}

}  // namespace seedbed::detail
