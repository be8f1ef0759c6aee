#include "sim/explore/why/leaves.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

namespace seedbed {

namespace {

using Words = std::vector<std::string_view>;

/// Splits at the spaces outside brackets and quotes.
Words words_of(std::string_view text) {
  Words words;
  int depth = 0;
  bool quoted = false;
  std::size_t begin = 0;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    const char c = i < text.size() ? text[i] : ' ';
    quoted ^= c == '"';
    if (!quoted) depth += (c == '[' || c == '{' || c == '(') - (c == ']' || c == '}' || c == ')');
    if (i < text.size() && (c != ' ' || depth > 0 || quoted)) continue;
    if (i > begin) words.push_back(text.substr(begin, i - begin));
    begin = i + 1;
  }
  return words;
}

/// Splits at each word that has a name before `separator`.
Fields split_named(std::string_view text, char separator) {
  Fields fields;
  for (const std::string_view word : words_of(text)) {
    const std::size_t at = word.find(separator);
    if (at != word.npos && word.find_first_of("[{(\"") > at) {
      fields.emplace_back(word.substr(0, at), word.substr(at + 1));
    } else if (fields.empty()) {
      fields.emplace_back("", word);
    } else {
      (fields.back().second += ' ') += word;
    }
  }
  return fields;
}

std::string_view inside(std::string_view value, char open, char close) {
  const bool is_enclosed = value.starts_with(open) && value.ends_with(close);
  return is_enclosed ? value.substr(1, value.size() - 2) : "";
}

void add_leaves(const std::string& path, std::string_view value, Fields& leaves) {
  const auto is_named = [](const Fields& parts) {
    return !parts.empty() && !parts[0].first.empty();
  };
  const std::string_view items = inside(value, '[', ']');
  if (const Fields members = fields_of(inside(value, '{', '}')); is_named(members)) {
    for (const auto& [name, member] : members) add_leaves(path + "." + name, member, leaves);
  } else if (const Fields map = split_named(items, ':'); is_named(map)) {
    for (const auto& [key, item] : map) add_leaves(path + "[" + key + "]", item, leaves);
  } else if (items.starts_with('{')) {
    std::size_t i = 0;
    for (const auto item : words_of(items))
      add_leaves(fmt::format("{}[{}]", path, i++), item, leaves);
  } else if (value != "[]") {
    leaves.emplace_back(path, value);
  }
}

}  // namespace

Fields fields_of(std::string_view text) { return split_named(text, '='); }

Fields leaves_of(std::string_view text) {
  Fields leaves;
  for (const auto& [name, value] : fields_of(text)) add_leaves(name, value, leaves);
  return leaves;
}

std::vector<Change> changes_between(std::string_view before, std::string_view after) {
  std::vector<Change> changes;
  if (before == after) return changes;
  std::map<std::string, std::string> old;
  for (auto& leaf : leaves_of(before)) old.insert(std::move(leaf));
  for (auto& [field, value] : leaves_of(after)) {
    const auto was = old.extract(field);
    // A new element of a map brings leaves that nothing has set yet.
    const bool is_unset = value == "0" || value == "nil" || value == "nobody" || value == "false";
    if (was ? was.mapped() == value : is_unset) continue;
    changes.push_back({field, was ? was.mapped() : "", value});
  }
  for (const auto& [field, value] : old) changes.push_back({field, value, ""});
  return changes;
}

std::string text_of(const Change& change) {
  constexpr std::size_t kLongList = 8;
  if (change.before.empty()) return fmt::format("{} = {}", change.field, change.after);
  if (change.after.empty()) return fmt::format("{} {} -> none", change.field, change.before);
  Words before = words_of(inside(change.before, '[', ']'));
  Words after = words_of(inside(change.after, '[', ']'));
  if (std::min(before.size(), after.size()) <= kLongList) {
    return fmt::format("{} {} -> {}", change.field, change.before, change.after);
  }
  for (int end = 0; end < 2; ++end) {
    const auto same = std::ranges::mismatch(before, after).in1 - before.begin();
    for (Words* words : {&before, &after}) {
      if (same > 2) *words->erase(words->begin(), words->begin() + same - 2) = "...";
      std::ranges::reverse(*words);
    }
  }
  return fmt::format("{} [{}] -> [{}]", change.field, fmt::join(before, " "),
                     fmt::join(after, " "));
}

}  // namespace seedbed
