#include "tools/cli/drafts/schemas.h"

#include <regex>

#include "sim/base/ascii.h"
#include "sim/base/credentials.h"
#include "sim/base/list_text.h"
#include "sim/host/errors.h"
#include "sim/programs/servers/conversation/script.h"

namespace seedbed::cli::drafts {

namespace {

constexpr int kDeepest = 6;
constexpr std::size_t kMostWork = 3'000'000;

std::size_t size_of(const Json& value) {
  std::size_t size = 1;
  if (value.is_structured()) {
    for (const Json& child : value) size += size_of(child);
  }
  return size;
}

/// A pattern that could take long to try, or that is in another dialect, admits nothing.
bool admits(const Json& schema, const std::string& text) try {
  const std::string pattern = text_in(schema, "pattern");
  int repeats = 0, of_groups = 0;
  for (std::size_t i = 1; i < pattern.size(); ++i) {
    const bool is_repeat = pattern[i] == '*' || pattern[i] == '+' || pattern[i] == '{';
    repeats += is_repeat, of_groups += is_repeat && pattern[i - 1] == ')';
  }
  return pattern.empty() || (pattern.size() <= 200 && repeats <= 5 && of_groups <= 1 &&
                             std::regex_search(text, std::regex(pattern)));
} catch (const std::regex_error&) {
  return false;
}

std::string type_of(const Json& schema) {
  for (const Json& type : member(schema, "type")) {  // Version 3.1 allows a list.
    if (type != "null") return text_of(type);
  }
  return schema.contains("properties") || schema.contains("additionalProperties") ? "object"
                                                                                  : "string";
}

bool is_reference(const std::string& name) {
  return name.ends_with("_id") || name.ends_with("Id") || name.ends_with("ID");
}

Json example_of(const Json& schema) {
  for (const char* key : {"const", "example", "default"}) {
    if (!member(schema, key).is_null()) return schema[key];
  }
  for (const char* key : {"examples", "enum"}) {
    if (member(schema, key).is_array() && !schema[key].empty()) return schema[key][0];
  }
  return {};
}

}  // namespace

Json resolved(const Document& document, const Json& schema, int depth) {
  if (!schema.is_object() || depth > kDeepest) return Json::object();
  if (const std::string target = text_in(schema, "$ref"); !target.empty()) {
    if (!target.starts_with('#'))
      throw host::BadInput("it refers to " + target + ", which is no file beside it");
    const Json::json_pointer pointer(target.substr(1));
    return document.json.contains(pointer) ? resolved(document, document.json[pointer], depth + 1)
                                           : Json::object();
  }
  if ((document.work += size_of(schema)) > kMostWork)
    throw host::BadInput(
        "its schemas expand to more than 3 million values; do some refer to each other?");
  Json merged = schema;
  for (const std::string key : {"allOf", "oneOf", "anyOf"}) {
    for (const Json& part : member(schema, key)) {
      Json more = resolved(document, part, depth + 1);
      if (text_in(more, "type") == "null") continue;
      for (const Json& name : member(merged, "required")) more["required"].push_back(name);
      merged.update(more, /*merge_objects=*/true);
      if (key != "allOf") break;
    }
    merged.erase(key);
  }
  return merged;
}

Json identifier_for(const Json& schema, const std::string& name) {
  const std::string format = text_in(schema, "format"), lower = in_lower_case(name);
  const Json& longest = member(schema, "maxLength");
  if (schema.contains("enum") || schema.contains("const") || schema.contains("maximum") ||
      member(schema, "readOnly") == true)
    return {};
  if (type_of(schema) == "integer") return std::string(kBare) + "{id}";
  if (type_of(schema) != "string") return {};
  if (longest.is_number() && longest < 16)
    return longest < 9 || !admits(schema, "123456789") ? Json() : Json("{id}");
  if (format == "uuid") return "{uuid}";
  if (format == "email" || lower.ends_with("email")) return "seedbed{id}@example.com";
  if (format == "uri" || lower.ends_with("url")) return "http://example.com/{id}";
  if (format.empty() && admits(schema, "seedbed123456789")) return kTextWithIdentifier;
  return format.empty() && admits(schema, "123456789") ? Json("{id}") : Json();
}

Json Sample::value(const Json& given, const std::string& name, int depth) {
  if (depth > kDeepest || --budget_ < 0) return {};
  const Json schema = resolved(document_, given);
  const std::string type = type_of(schema), format = text_in(schema, "format");
  if (type == "object") {
    Json object = Json::object();
    for (const Json& key : member(schema, "required")) {
      const Json& property = member(member(schema, "properties"), text_of(key));
      if (key.is_string() && member(property, "readOnly") != true)
        object[text_of(key)] = value(property, key, depth + 1);
    }
    return object;
  }
  if (Json example = example_of(schema);
      !example.is_null() && !is_reference(name) && format != "email")
    return example;
  if (type == "array") return Json::array({value(member(schema, "items"), name, depth + 1)});
  if (is_reference(name) || schema.contains("pattern") || type == "file" || format == "binary")
    return unfilled.insert(name),
           std::string(type == "integer" ? kBare : "") + "{{" + variable_name(name) + "}}";
  invented.insert(name);
  if (type == "boolean") return false;
  if (type != "string") return member(schema, "minimum") > 1 ? schema["minimum"] : Json(1);
  // An interval should include every date of a run.
  const std::string day =
      name.starts_with("start") || name.starts_with("from") ? "2020-01-01" : "2100-01-01";
  if (format.starts_with("date")) return format == "date" ? day : day + "T00:00:00Z";
  const Json unique = identifier_for(schema, name);
  return unique.is_null() ? Json("text") : unique;
}

bool Sample::place_identifier(const Json& given, Json& into, int depth) {
  if (depth > kDeepest || --budget_ < 0) return false;
  const Json schema = resolved(document_, given);
  if (into.is_array() && !into.empty())
    return place_identifier(member(schema, "items"), into[0], depth + 1);
  if (!into.is_object()) return false;
  const Json& properties = member(schema, "properties");
  int best = 0;
  for (const auto& [name, property] : properties.items()) {
    const Json candidate = identifier_for(resolved(document_, property), name);
    if (candidate.is_null() || is_reference(name) || text_of(candidate).starts_with(kBare) ||
        detail::is_secret_name(name))
      continue;
    const std::string lower = in_lower_case(name);
    const int score =
        (list_contains("name, title, username, slug", lower)                          ? 3
         : list_contains("body, comment, content, description, message, text", lower) ? 2
                                                                                      : 0) +
        (into.contains(name) ? 4 : 1);
    if (score > best) best = score, carrier = name, carried = candidate;
  }
  for (const auto& [name, property] : properties.items()) {
    if (best <= 1 && into.contains(name) && place_identifier(property, into[name], depth + 1))
      return true;
  }
  if (properties.empty()) best = 1, carrier = "name", carried = kTextWithIdentifier;
  if (best > 0) into[carrier] = carried, invented.erase(carrier), unfilled.erase(carrier);
  return best > 0;
}

Json Sample::body(const Json& schema) {
  Json sample = value(schema, "the body");
  if (sample == kTextWithIdentifier) carrier = "the body", invented.clear();
  else place_identifier(schema, sample, 0);
  return sample;
}

}  // namespace seedbed::cli::drafts
