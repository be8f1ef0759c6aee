// Splits the body of a request into its fields, whatever its format is.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

namespace seedbed::http {

struct Field {
  int depth = 0;  // The number of objects, lists or elements around it.
  /// The corresponding fields of two records have the same name. It has no digits, which may be an
  /// index.
  std::string name;
  std::string text;
};

/// Returns the items of a JSON array or of lines of JSON, or the body's only value in a list.
std::optional<nlohmann::json> json_items_in(const std::string& body);
std::string json_text(const nlohmann::json& value);

/// Reads JSON, XML and forms. Any other body consists of lines, which may have columns.
std::vector<Field> fields_in(const std::string& body);

/// Decodes %XX and \u00XX.
std::string unescaped(std::string_view text);

}  // namespace seedbed::http
