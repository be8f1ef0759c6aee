#include "tools/http/mentions.h"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tools/http/records.h"

namespace seedbed::http {

namespace {

using Json = nlohmann::json;

/// Decodes %XX and \u00XX, whose digits would join those of an identifier.
std::string unescaped(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    const std::size_t prefix = text.starts_with("\\u00") ? 4 : text.starts_with('%') ? 1 : 0;
    unsigned code = 0;
    const char* const digits = text.data() + prefix;
    const bool is_escape = prefix > 0 && text.size() >= prefix + 2 &&
                           std::from_chars(digits, digits + 2, code, 16).ptr == digits + 2;
    plain += is_escape ? static_cast<char>(code) : text[0];
    text.remove_prefix(is_escape ? prefix + 2 : 1);
  }
  return plain;
}

/// A longer number, such as a time, may hold an identifier by chance, so those count last.
Identifiers identifiers_in(const std::string& escaped, const Identifiers& sent) {
  constexpr std::string_view kDigits = "0123456789";
  const std::string both = escaped + " " + unescaped(escaped);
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

/// Returns the items of a JSON array, lines of JSON, or the fields of a form.
Json items_in(const std::string& body) {
  constexpr int kDeepest = 100;
  Json items = Json::array();
  const auto is_shallow = [](int depth, Json::parse_event_t, Json&) { return depth < kDeepest; };
  try {
    std::istringstream in(body + " ");
    for (Json value; !(in >> std::ws).eof();) {
      const std::streamoff from = in.tellg();
      in >> value;  // This finds the value's end. Its depth is limited by parsing it again.
      const auto size = static_cast<std::size_t>(in.tellg() - from);
      items.push_back(Json::parse(body.substr(static_cast<std::size_t>(from), size), is_shallow));
      if (in.peek() != ' ') return Json::array();  // The stub records a line break as a space.
    }
    return items.size() == 1 && items[0].is_array() ? Json(items[0]) : items;
  } catch (const Json::exception&) {
    items.clear();
    std::istringstream in(body);
    for (std::string field; std::getline(in, field, '&');) items.push_back(field);
    return items;
  }
}

/// Different items of a nested list may be the parts of one order, so only equal ones add up.
void count_items(const Json& value, bool is_batch, const Identifiers& sent, Mentions& mentions) {
  if (!value.is_structured()) return;
  std::map<std::string, int> copies;
  Mentions objects;
  for (const Json& item : value) {
    count_items(item, false, sent, mentions);
    if (!value.is_array()) continue;
    const std::string text = item.dump(-1, ' ', false, Json::error_handler_t::replace);
    const int equal = ++copies[text];
    for (const std::string& identifier : identifiers_in(text, sent)) {
      const int count = is_batch && item.is_object() ? ++objects[identifier] : equal;
      if (mentions.contains(identifier))
        mentions[identifier] = std::max(mentions[identifier], count);
    }
  }
}

}  // namespace

Mentions mentions_in(const Call& call, const Identifiers& sent) {
  Mentions mentions;
  const std::string text = call.target + " " + call.idempotency_key + " " + call.body;
  for (const std::string& identifier : identifiers_in(text, sent)) mentions[identifier] = 1;
  if (!mentions.empty()) count_items(items_in(call.body), true, sent, mentions);
  return mentions;
}

}  // namespace seedbed::http
