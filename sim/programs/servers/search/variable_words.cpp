#include "sim/programs/servers/search/variable_words.h"

#include <algorithm>

#include "sim/programs/servers/node/point.h"

namespace seedbed::servers {

static bool is_letter(char c) { return is_in_word(c) && c != '*' && c != '_'; }
static bool is_in_compound(char c) { return is_in_word(c) || c == '-'; }

static std::vector<std::string> split(std::string_view name, bool (*joins)(char)) {
  std::vector<std::string> tokens;
  for (const char c : name) {
    if (tokens.empty() || !joins(c) || !joins(tokens.back()[0])) tokens.emplace_back();
    tokens.back() += c;
  }
  return tokens;
}

std::vector<std::string> tokens_of(std::string_view name) { return split(name, is_in_word); }

static void add_words(std::string_view name, std::set<std::string>& words) {
  for (const auto joins : {is_in_word, is_in_compound})
    std::ranges::copy(split(name, joins), std::inserter(words, words.end()));
}

/// Replaces each hyphenated compound that is not among these words, whatever its parts are.
static std::string widest_pattern(const std::string& name, const std::set<std::string>& words) {
  std::string pattern;
  for (const std::string& token : split(name, is_in_compound))
    pattern += words.contains(token) || !is_in_compound(token[0]) ? token : kAnyWord;
  return pattern;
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
  for (const std::string& name : other) add_words(name, words);
  for (const std::string& name : own) {
    std::string pattern = masked_name(name, words, stem);
    if (pattern == name) continue;
    // Hyphens and digits before the first random word are as random as that word.
    const std::size_t first = pattern.find(kAnyWord);
    const std::size_t before = first == 0 ? 0 : pattern.find_last_not_of("-*", first - 1);
    if (stem == 0 && before < first && !is_in_word(pattern[before]))
      pattern.erase(before + 1, first - before - 1);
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
      const auto add_part_until = [&](std::size_t end) {
        for (std::size_t from = pattern.find(kAnyWord); from-- > 0;) {
          const bool may_begin = pattern[from] == '/' || (from == 0 && pattern.starts_with("log "));
          const std::string part = pattern.substr(from, end - from);
          if (may_begin && !is_ambiguous(part)) return parts.insert(part), true;
        }
        return false;
      };
      // What follows the last random word may be all that tells the name from a fixed one.
      if (!add_part_until(pattern.rfind(kAnyWord) + kAnyWord.size()))
        add_part_until(pattern.size());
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

void LaterFileNames::add_fixed(std::string_view name) { add_words(name, words_); }

std::string LaterFileNames::name_for(std::string point, std::uint64_t run) {
  constexpr std::size_t kMostInFolder = 4;
  const PointName parsed(point);
  if (!parsed.is_on_disk()) return point;
  const std::string& path = parsed.subject;
  const auto [entry, is_new] = paths_.try_emplace(path, run, path);
  auto& [first_run, name] = entry->second;
  const std::string narrow = masked_name(path, words_, 3), wide = widest_pattern(path, words_);
  // A name such as "*-*-x" recurs by chance.
  const auto letters = [](std::string_view text) { return std::ranges::count_if(text, is_letter); };
  if (first_run != run && letters(path) >= letters(wide) + 3) return point;
  if (is_new && wide != path) {
    if (!stems_.insert(narrow).second) name = narrow;
    std::set<std::string>& names = folders_[wide.substr(0, wide.rfind('/') + 1)];
    if (names.size() < kMostInFolder) names.insert(name);
    if (!names.contains(name)) name = wide;
  }
  return point.replace(split_at_caller(point).first.size() - path.size(), path.size(), name);
}

}  // namespace seedbed::servers
