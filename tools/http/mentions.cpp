#include "tools/http/mentions.h"

#include <algorithm>
#include <cctype>
#include <filesystem>

#include "tools/http/fields.h"
#include "tools/http/records.h"

namespace seedbed::http {

namespace {

using Counts = std::map<std::string, int>;

/// A longer number, such as a time, may hold an identifier by chance, so those count last.
Identifiers identifiers_in(const std::string& escaped, const Identifiers& sent) {
  constexpr std::string_view kDigits = "0123456789";
  const std::string both = escaped + " " + readable(escaped);
  const std::string_view text = both;
  Identifiers whole, embedded;
  for (std::size_t from = text.find_first_of(kDigits); from != text.npos;) {
    const std::string_view number = text.substr(from, text.find_first_not_of(kDigits, from) - from);
    for (std::size_t at = 0; at + kIdentifierDigits <= number.size(); ++at) {
      if (const auto found = sent.find(number.substr(at, kIdentifierDigits)); found != sent.end())
        (number.size() == kIdentifierDigits ? whole : embedded).insert(*found);
    }
    from = text.find_first_of(kDigits, from + number.size());
  }
  return whole.empty() ? embedded : whole;
}

/// Returns the word around the identifier, such as `order-17`.
std::string word_with(const std::string& identifier, const std::string& escaped) {
  const std::string text = unescaped(escaped);
  const auto is_part = [](char c) { return std::isalnum(c & 0xff) != 0 || c == '-' || c == '/'; };
  std::size_t from = text.find(identifier), to = from;
  if (from == text.npos) return identifier;
  while (from > 0 && is_part(text[from - 1])) --from;
  while (to < text.size() && is_part(text[to])) ++to;
  return text.substr(from, to - from);
}

/// Counts the corresponding fields that hold an identifier alike. Where a field further out holds
/// it in the same way, the inner ones probably belong to the parts of one order.
Mentions repeats_in(const std::string& body, const Identifiers& sent) {
  std::map<std::pair<std::string, std::string>, std::map<int, Counts>> names_by_depth;
  for (const Field& field : fields_in(body)) {
    for (const std::string& identifier : identifiers_in(field.text, sent))
      ++names_by_depth[{identifier, word_with(identifier, field.text)}][field.depth][field.name];
  }
  Mentions repeats;
  for (const auto& [word, depths] : names_by_depth) {
    Deliveries& found = repeats[word.first];
    for (const auto& [depth, names] : depths) {
      for (const auto& [name, count] : names) {
        if (depth == depths.begin()->first) found.most = std::max(found.most, count);
        found.repeats = std::max(found.repeats, count);
      }
    }
  }
  return repeats;
}

}  // namespace

Identifiers recorded_identifiers(std::string_view prefix) {
  Identifiers all;
  for (const auto& entry : std::filesystem::directory_iterator(kRecords)) {
    const std::string name = entry.path().filename();
    if (name.starts_with(prefix)) all.insert(name.substr(prefix.size()));
  }
  return all;
}

Mentions mentions_in(const std::string& target, const std::string& key, const std::string& body,
                     const Identifiers& sent) {
  const Identifiers all = identifiers_in(target + " " + key + " " + body, sent);
  if (all.empty()) return {};
  Mentions repeats = repeats_in(body, sent);
  // A request about the order in its path may list that order's parts.
  const Identifiers in_path = identifiers_in(target, sent);
  Mentions mentions;
  for (const std::string& identifier : all) {
    Deliveries& deliveries =
        mentions[identifier] = {1, 1, std::max(1, repeats[identifier].repeats)};
    if (!in_path.contains(identifier)) deliveries.most = std::max(1, repeats[identifier].most);
  }
  return mentions;
}

}  // namespace seedbed::http
