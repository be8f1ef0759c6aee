#include "sim/programs/nodes/json.h"

#include <fmt/format.h>

#include <utility>

#include "sim/check/history/map_reader.h"

namespace seedbed::nodes {

namespace {

void write_json(const Value& value, std::string& out);

void write_items(const Value& value, std::string& out) {
  out += '[';
  for (std::size_t i = 0; i < value.items().size(); ++i) {
    if (i > 0) out += ',';
    write_json(value.items()[i], out);
  }
  out += ']';
}

void write_map(const Value& value, std::string& out) {
  out += '{';
  for (std::size_t i = 0; i < value.items().size(); i += 2) {
    if (i > 0) out += ',';
    const Value& key = value.items()[i];
    out += json_text(key.is_text() ? std::string(key.text()) : json_of(key));
    out += ':';
    write_json(value.items()[i + 1], out);
  }
  out += '}';
}

void write_json(const Value& value, std::string& out) {
  switch (value.kind()) {
    case Value::Kind::kNil: out += "null"; break;
    case Value::Kind::kBoolean: out += value.integer() != 0 ? "true" : "false"; break;
    case Value::Kind::kInteger: out += std::to_string(value.integer()); break;
    case Value::Kind::kNumber: out += value.text(); break;
    case Value::Kind::kString:
    case Value::Kind::kKeyword:
    case Value::Kind::kSymbol: out += json_text(value.text()); break;
    case Value::Kind::kList:
    case Value::Kind::kSet: write_items(value, out); break;
    case Value::Kind::kMap: write_map(value, out); break;
  }
}

}  // namespace

void read_object(std::string_view text, const std::function<void(const Value&)>& visit) {
  bool any = false;
  history::for_each_map(text, history::Syntax::kJson, [&](const Value& object) {
    if (std::exchange(any, true))
      throw history::BadHistory(object, "more than one object on the line");
    visit(object);
  });
  if (!any) throw history::BadHistory(0, "expected a JSON object");
}

std::string json_of(const Value& value) {
  std::string out;
  write_json(value, out);
  return out;
}

namespace {

/// An integer or a string without escapes is written the same way in EDN.
bool is_plain(std::string_view text) {
  if (text.size() >= 2 && text.front() == '"' && text.back() == '"') {
    return text.substr(1, text.size() - 2).find_first_of("\"\\") == text.npos;
  }
  const std::string_view digits = text.starts_with('-') ? text.substr(1) : text;
  return !digits.empty() && digits.size() < 19 &&
         digits.find_first_not_of("0123456789") == digits.npos &&
         (digits.size() == 1 || digits[0] != '0');
}

}  // namespace

std::string json_of_edn(std::string_view edn) {
  if (is_plain(edn)) return std::string(edn);
  std::string out;
  history::for_each_map(fmt::format("{{:v {}}}", edn), history::Syntax::kEdn,
                        [&](const Value& map) { out = json_of(*map.get("v")); });
  return out;
}

std::string json_text(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    switch (c) {
      case '"': out += "\\\""; break;
      case '\\': out += "\\\\"; break;
      case '\n': out += "\\n"; break;
      case '\r': out += "\\r"; break;
      case '\t': out += "\\t"; break;
      default:
        if (static_cast<unsigned char>(c) < 0x20) {
          out += fmt::format("\\u{:04x}", static_cast<unsigned>(c));
        } else {
          out += c;
        }
    }
  }
  return out + '"';
}

}  // namespace seedbed::nodes
