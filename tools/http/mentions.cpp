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

std::string json_text(const Json& value) {
  return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

/// In a bulk request of Elasticsearch, such a line and the document after it are one item.
bool introduces_document(const Json& item) {
  return item.is_object() && item.size() == 1 && item.front().is_object() &&
         (item.contains("index") || item.contains("create") || item.contains("update"));
}

/// Returns the fields of an object that hold the identifier.
std::string fields_with(const std::string& identifier, const Json& object) {
  std::string fields;
  for (const auto& [key, field] : object.items()) {
    if (identifiers_in(json_text(field), {identifier}).empty()) continue;
    fields += key + (field.is_primitive() ? json_text(field) : "");
  }
  return fields;
}

Mentions counts_in(const Json& value, const Identifiers& sent);

/// The objects of a list add up if the list is the whole body, or if they have the identifier in
/// the same fields. Other items add up if they are equal.
Mentions counts_in_list(const Json& list, const Identifiers& sent, bool is_body = false) {
  Mentions most, action;
  std::map<std::pair<std::string, std::string>, int> alike;
  for (const Json& item : list) {
    const Mentions counts = counts_in(item, sent);
    for (const auto& [identifier, count] : counts) {
      if (action.contains(identifier)) continue;
      const std::string kind = !item.is_object() ? json_text(item)
                               : is_body         ? ""
                                                 : fields_with(identifier, item);
      most[identifier] = std::max(most[identifier], alike[{identifier, kind}] += count);
    }
    action = introduces_document(item) ? counts : Mentions{};
  }
  return most;
}

Identifiers identifiers_outside_lists(const Json& value, const Identifiers& sent) {
  if (value.is_primitive()) return identifiers_in(json_text(value), sent);
  Identifiers found;
  if (value.is_array()) return found;
  for (const auto& [key, field] : value.items()) {
    found.merge(identifiers_in(key, sent));
    found.merge(identifiers_outside_lists(field, sent));
  }
  return found;
}

/// An object that has the identifier outside its lists is one order, and they hold its parts.
Mentions counts_in(const Json& value, const Identifiers& sent) {
  if (value.is_array()) return counts_in_list(value, sent);
  Mentions counts;
  for (const Json& field : value) {  // A primitive value is its own only field.
    if (field.is_primitive()) continue;
    for (const auto& [identifier, count] : counts_in(field, sent))
      counts[identifier] = std::max(counts[identifier], count);
  }
  for (const std::string& identifier : identifiers_outside_lists(value, sent))
    counts[identifier] = 1;
  return counts;
}

}  // namespace

Mentions mentions_in(const Call& call, const Identifiers& sent) {
  Mentions mentions;
  const std::string text = call.target + " " + call.idempotency_key + " " + call.body;
  for (const std::string& identifier : identifiers_in(text, sent)) mentions[identifier] = 1;
  if (mentions.empty()) return mentions;
  // A request about the order in its path may list that order's parts.
  const Identifiers in_path = identifiers_in(call.target, sent);
  for (const auto& [identifier, count] :
       counts_in_list(items_in(call.body), sent, /*is_body=*/true)) {
    if (mentions.contains(identifier) && !in_path.contains(identifier))
      mentions[identifier] = count;
  }
  return mentions;
}

}  // namespace seedbed::http
