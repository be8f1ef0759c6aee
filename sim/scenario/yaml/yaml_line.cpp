#include "sim/scenario/yaml/yaml_line.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/text_encoding.h"
#include "sim/scenario/yaml/units.h"

namespace seedbed {

namespace {

/// Plain in every context, also within brackets.
bool is_plain(std::string_view text) {
  constexpr std::string_view kOthers = "_.%/()+-";
  if (text.empty() || text.starts_with('%') || text == "-" || text == "---" || text == "...") {
    return false;
  }
  return std::all_of(text.begin(), text.end(), [&](char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
           kOthers.find(c) != kOthers.npos;
  });
}

std::string scalar_line(std::string_view text, bool quoted) {
  constexpr std::string_view kTyped[] = {"null", "Null",  "NULL",  "true", "True",
                                         "TRUE", "false", "False", "FALSE"};
  if (is_plain(text) && !(quoted && std::ranges::count(kTyped, text) > 0)) return std::string(text);
  std::string out = "\"";
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const std::size_t size = utf8_size(text.substr(i));
    if (size == 0) {
      out += "\xEF\xBF\xBD";  // what stands for a byte that is no text
    } else if (size > 1) {
      out += text.substr(i, size);
      i += size - 1;
    } else if (c == '\n') {
      out += "\\n";
    } else if (c == '\t') {
      out += "\\t";
    } else if (static_cast<unsigned char>(c) < 0x20 || c == 0x7F) {
      out += fmt::format("\\x{:02x}", static_cast<unsigned char>(c));
    } else {
      if (c == '"' || c == '\\') out += '\\';
      out += c;
    }
  }
  return out + '"';
}

}  // namespace

std::string text_to_line(std::string_view text) { return scalar_line(text, true); }

std::string to_line(const YamlNode& node) {
  switch (node.kind) {
    case YamlNode::Kind::kNull: return "null";
    case YamlNode::Kind::kScalar: return scalar_line(node.text, node.quoted);
    default: break;
  }
  const bool map = node.is_map();
  if (node.children.empty()) return map ? "{}" : "[]";
  std::string out = map ? "{ " : "[";
  for (std::size_t i = 0; i < node.children.size(); ++i) {
    const YamlNode& child = node.children[i];
    if (i > 0) out += ", ";
    if (map) out += scalar_line(child.key, true) + ": ";
    out += to_line(child);
  }
  return out + (map ? " }" : "]");
}

}  // namespace seedbed
