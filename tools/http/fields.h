// Splits the body of a request into its fields, whatever its format is.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "sim/programs/servers/conversation/forms.h"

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
/// The result is discarded if the text is no JSON, or is nested more than 100 levels deep.
nlohmann::json shallow_json(const std::string& text);
std::string json_text(const nlohmann::json& value);
/// A string has no quotes.
std::string plain_text(const nlohmann::json& value);

/// Reads JSON, XML and forms. Any other body consists of lines, which may have columns.
std::vector<Field> fields_in(const std::string& body);

/// Returns the decoded values of a URL's query and of a body, by their names. Those of nested
/// fields are joined with dots and have no indexes. The lines of any other body have the name "".
conversation::Fields named_fields(const std::string& url, const std::string& body);

/// Returns the body as it is unless it is gzip, or deflate with or without zlib's header.
std::string decompressed(std::string body);

/// Decodes %XX and \u00XX.
std::string unescaped(std::string_view text);
/// The same, and inserts after each piece of Base64 what it encodes, if that can hold an
/// identifier.
std::string readable(std::string_view text);

}  // namespace seedbed::http
