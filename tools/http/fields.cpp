#include "tools/http/fields.h"

#include <zlib.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <sstream>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/base64.h"
#include "sim/programs/servers/conversation/markup.h"
#include "sim/programs/servers/conversation/text.h"
#include "tools/http/commands.h"
#include "tools/http/connection.h"
#include "tools/http/records.h"
#include "tools/http/required_library.h"

namespace seedbed::http {

namespace {

using Json = nlohmann::json;
using Fields = std::vector<Field>;

std::vector<std::string> split(const std::string& text, std::string_view separators) {
  std::vector<std::string> parts(1);
  for (const char c : text) {
    if (!separators.contains(c)) parts.back() += c;
    else parts.emplace_back();
  }
  return parts;
}

/// The objects of lists are records of one kind. Other objects are if they have the same keys, so
/// those are part of the names of their fields.
void add_json(const Json& value, const std::string& name, int depth, bool is_item, Fields& fields) {
  if (value.is_primitive()) {
    fields.push_back({depth, name, value.is_string() ? value.get<std::string>() : value.dump()});
  } else if (value.is_array()) {
    for (const Json& item : value) add_json(item, name, depth + 1, true, fields);
  } else {
    const std::size_t longest = is_item ? 0 : 200;  // A large map must not take quadratic time.
    std::string kind;
    for (const auto& [key, field] : value.items()) kind += kind.size() < longest ? key : "";
    for (const auto& [key, field] : value.items()) {
      fields.push_back({depth + 1, "", key});
      add_json(field, std::string(kind).append(" ").append(key), depth + 1, false, fields);
    }
  }
}

/// An element's attributes and its text each are one field. What is not well-formed is HTML.
Fields fields_of_xml(const std::string& body) try {
  std::vector<conversation::Element> elements = conversation::elements_of(body, /*is_xml=*/true);
  if (elements.empty()) elements = conversation::elements_of(body, /*is_xml=*/false);
  Fields fields;
  for (const auto& [depth, name, attributes, text] : elements) {
    std::string tag = name;
    for (const auto& [key, value] : attributes)
      tag.append(" ").append(key).append("=\"").append(value).append("\"");
    fields.push_back({depth, name, tag});
    fields.push_back({depth, name + ">", text});
  }
  return fields;
} catch (const os::NotSimulated& gap) {
  exit_for_lack_of_library(gap);
}

Fields fields_of_form(const std::string& body) {
  Fields fields;
  for (const std::string& pair : split(body, "&")) {
    const std::string name = unescaped(pair.substr(0, pair.find('=')));
    const auto depth = std::ranges::count(name, '[') + std::ranges::count(name, '.');
    fields.push_back({static_cast<int>(depth), name, pair.substr(pair.find('=') + 1)});
  }
  return fields;
}

/// Cells have no names, so only equal ones correspond.
Fields fields_of_table(const std::string& body) {
  Fields fields;
  for (const std::string& cell : split(body, std::string(",;|\t") + kRecordedLineEnd))
    fields.push_back({0, cell, cell});
  return fields;
}

void add_leaves(const Json& value, const std::string& name, conversation::Fields& fields) {
  if (value.is_primitive()) return void(fields.emplace_back(name, plain_text(value)));
  for (const auto& [key, child] : value.items())
    add_leaves(child, value.is_array() ? name : name.empty() ? key : name + "." + key, fields);
}

/// Turns `lines[0][order]` into `lines.order`.
std::string dotted(const std::string& name) {
  std::string path;
  for (const std::string& part : split(name, "[]")) {
    if (part.find_first_not_of("0123456789") != part.npos) path += (path.empty() ? "" : ".") + part;
  }
  return path;
}

bool is_xml(const std::string& body) {
  const std::size_t first = body.find_first_not_of(" \t\r\n\xEF\xBB\xBF");
  return first != body.npos && body[first] == '<';
}

bool is_form(const std::string& body) {
  return body.contains('=') && body.find_first_of("\r\n") >= body.size() - 2;
}

/// Removes the Base64 at the start of the text, and returns it in the standard alphabet. It may be
/// wrapped into lines, and be part of a string of JSON.
std::string take_base64(std::string_view& text) {
  std::string letters;
  for (; !text.empty(); text.remove_prefix(1)) {
    const char c = text[0];
    if (std::isalnum(c & 0xff) != 0 || c == '+' || c == '/') letters += c;
    else if (c == '-' || c == '_') letters += c == '-' ? '+' : '/';
    else if (text.starts_with("\\n") || text.starts_with("\\r")) text.remove_prefix(1);
    else if (c != '\n' && c != '\r' && !text.starts_with("\\/")) break;
  }
  return letters;
}

/// Returns "" unless the result has a number as long as an identifier, which the bytes of other
/// words lack. Such words may precede the Base64, as in a path, so each alignment is tried.
std::string decoded_base64(std::string_view letters) {
  constexpr std::size_t kLettersOfGroup = 4;
  const auto is_digit = [](char c, bool) { return c >= '0' && c <= '9'; };
  for (std::size_t skipped = 0;
       skipped < kLettersOfGroup && letters.size() > skipped + kIdentifierDigits; ++skipped) {
    std::string bytes = readable(from_base64(letters.substr(skipped)).value_or(""));
    if (std::search_n(bytes.begin(), bytes.end(), kIdentifierDigits, true, is_digit) != bytes.end())
      return bytes;
  }
  return "";
}

}  // namespace

std::string decompressed(std::string body) {
  constexpr int kGzipOrZlib = MAX_WBITS + 32, kRaw = -MAX_WBITS;
  for (const int format : {kGzipOrZlib, kRaw}) {
    z_stream stream = {};
    stream.next_in = reinterpret_cast<Bytef*>(body.data());
    stream.avail_in = static_cast<uInt>(body.size());
    std::string text;
    int status = inflateInit2(&stream, format);
    for (std::array<char, 16'384> buffer = {}; status == Z_OK && text.size() < kLongestBody;) {
      stream.next_out = reinterpret_cast<Bytef*>(buffer.data());
      stream.avail_out = buffer.size();
      status = inflate(&stream, Z_NO_FLUSH);
      text.append(buffer.data(), buffer.size() - stream.avail_out);
      if (status == Z_STREAM_END && stream.avail_in > 0) status = inflateReset(&stream);
    }
    inflateEnd(&stream);
    if (status == Z_STREAM_END) return text;
  }
  return body;
}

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

std::string readable(std::string_view text) {
  const std::string plain = unescaped(text);
  std::string all;
  for (std::string_view rest = plain; !rest.empty();) {
    const char* const from = rest.data();
    const std::string bytes = decoded_base64(take_base64(rest));
    if (rest.data() == from) rest.remove_prefix(1);
    all.append(from, rest.data());
    if (!bytes.empty()) all += " " + bytes + " ";
  }
  return all;
}

std::optional<Json> json_items_in(const std::string& body) {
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
      if (in.peek() != ' ' && in.peek() != '\n' && in.peek() != kRecordedLineEnd)
        return std::nullopt;
    }
  } catch (const Json::exception&) {
    return std::nullopt;
  }
  return std::make_optional(items.size() == 1 && items[0].is_array() ? Json(items[0]) : items);
}

std::string json_text(const Json& value) {
  return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string plain_text(const Json& value) {
  return value.is_string() ? value.get<std::string>() : json_text(value);
}

Json shallow_json(const std::string& text) {
  bool is_shallow = true;
  const auto check = [&](int depth, Json::parse_event_t, Json&) {
    return is_shallow &= depth < 100;
  };
  Json value = Json::parse(text, check, false);
  return is_shallow ? value : Json(Json::value_t::discarded);
}

conversation::Fields named_fields(const std::string& url, const std::string& body) {
  conversation::Fields fields;
  const auto add_form = [&](const conversation::Fields& form) {
    for (const auto& [name, value] : form) fields.emplace_back(dotted(name), value);
  };
  if (const std::size_t query = url.find('?'); query != url.npos)
    add_form(conversation::fields_of_form(url.substr(query + 1)));
  if (const std::optional<Json> items = json_items_in(body)) {
    add_leaves(*items, "", fields);
  } else if (is_xml(body)) {
    for (const auto& [depth, name, text] : fields_of_xml(body)) {
      // An element stands for its attributes and its text.
      if (name != text) fields.emplace_back(trimmed(name, ">"), text);
    }
  } else if (body.starts_with("--")) {
    add_form(conversation::fields_of_multipart(body));
  } else if (is_form(body)) {
    add_form(conversation::fields_of_form(body));
  } else {
    for (const std::string& line : split(body, "\r\n")) fields.emplace_back("", line);
  }
  return fields;
}

Fields fields_in(const std::string& body) {
  Fields fields;
  if (const std::optional<Json> items = json_items_in(body)) {
    add_json(*items, "", 0, false, fields);
  } else if (is_xml(body)) {
    fields = fields_of_xml(body);
  } else if (is_form(body)) {
    fields = fields_of_form(body);
  } else {
    fields = fields_of_table(body);
  }
  // A field may be a list itself, as in `ids=17,17`.
  for (const Field& field : std::exchange(fields, {})) {
    for (std::string& text : split(readable(field.text), ",;|"))
      fields.push_back({field.depth, field.name, std::move(text)});
  }
  for (Field& field : fields)
    std::erase_if(field.name, [](char c) { return c >= '0' && c <= '9'; });
  return fields;
}

}  // namespace seedbed::http
