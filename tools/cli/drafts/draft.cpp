#include "tools/cli/drafts/draft.h"

#include <fmt/format.h>

#include "sim/base/text_encoding.h"
#include "sim/host/errors.h"
#include "sim/programs/servers/conversation/script.h"
#include "sim/programs/servers/traffic/paths.h"
#include "sim/scenario/yaml/text_file.h"
#include "sim/scenario/yaml/yaml_tree.h"
#include "tools/cli/drafts/references.h"

namespace seedbed::cli::drafts {

namespace {

Json json_of(const YamlNode& node) {
  if (node.is_scalar()) {
    const Json value = Json::parse(node.text, nullptr, false);
    return !node.quoted && (value.is_number() || value.is_boolean()) ? value : Json(node.text);
  }
  Json value = node.is_map() ? Json::object() : node.is_list() ? Json::array() : Json();
  for (const YamlNode& child : node.children)
    (node.is_map() ? value[child.key] : value.emplace_back()) = json_of(child);
  return value;
}

Json read_document(const std::string& file) {
  constexpr std::size_t kLargest = 256 << 20;
  FileText read = read_text_file(file, kLargest);
  if (read.text.size() > kLargest) read.error = "larger than 256 MiB";
  const DecodedText decoded = decode_text(std::move(read.text));
  if (!(read.error + decoded.error).empty()) throw host::BadInput(read.error + decoded.error);
  const std::size_t first = decoded.text.find_first_not_of(" \t\r\n");
  if (first != std::string::npos && decoded.text[first] == '{')
    return parse_json(decoded.text, true);
  Errors errors({file});
  if (const auto root = parse_yaml(decoded.text, 0, "", errors)) return json_of(*root);
  const ScenarioError error = errors.take().at(0);
  throw host::BadInput(fmt::format("line {}: {}", error.line, error.message));
}

std::string hurl_text(std::string_view text, std::string_view more = "") {
  std::string escaped;
  for (const char c : text) {
    if (c == '#' || c == '\\' || c == '`' || more.contains(c)) escaped += '\\';
    escaped += c == '\n' ? "\\n" : c == '\r' ? "\\r" : std::string(1, c);
  }
  return escaped;
}

std::string section(const std::string& title, const Fields& fields) {
  std::string text = fields.empty() ? "" : title;
  for (const auto& [name, value] : fields)
    text += fmt::format("{}: {}\n", hurl_text(name, ":"), hurl_text(value));
  return text;
}

}  // namespace

std::string Entry::text() const {
  std::string all;
  for (const std::string& guess : guesses) all += "# GUESS: " + hurl_text(guess) + "\n";
  all += fmt::format("{} {{{{base}}}}{}\n", method, hurl_text(target));
  all += section("", headers) + section("[Query]\n", query) +
         section(is_multipart ? "[Multipart]\n" : "[Form]\n", form);
  if (has_user) all += "[BasicAuth]\n{{user}}: {{password}}\n";
  if (!json.is_null()) all += json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
  for (std::size_t at = 0; (at = all.find(fmt::format("\"{}", kBare), at)) != all.npos;)
    all.erase(all.find('"', at + 1), 1).erase(at, kBare.size() + 1);
  if (!raw_body.empty()) all += "`" + hurl_text(raw_body) + "`\n";
  if (!status.empty() || !captures.empty()) all += "HTTP " + (status.empty() ? "*" : status) + "\n";
  if (!captures.empty()) all += "[Captures]\n";
  for (const auto& [name, expression] : captures) all += fmt::format("{}: {}\n", name, expression);
  return all;
}

Draft draft_from(const std::string& file) try {
  Json document = read_document(file);
  if (const Json& entries = member(member(document, "log"), "entries"); entries.is_array())
    return draft_from_har(entries);
  if (!member(document, "paths").is_object())
    throw host::BadInput("expected an OpenAPI document with `paths`, or a HAR file");
  include_references(document, file, read_document);
  return draft_from_openapi(document);
} catch (const host::BadInput& error) {
  throw host::BadInput(file + ": " + error.what());
} catch (const Json::exception& error) {
  const std::string_view text = error.what();
  throw host::BadInput(fmt::format("{}: {:.200}", file, text.substr(text.find(' ') + 1)));
}

Json parse_json(const std::string& text, bool throws) {
  return Json::parse(
      text, [](int depth, Json::parse_event_t, Json&) { return depth < 100; }, throws);
}

const Json& member(const Json& value, const std::string& name) {
  static const Json kNothing;
  return value.contains(name) ? value[name] : kNothing;
}

std::string text_of(const Json& value) {
  if (value.is_null()) return "";
  return value.is_string() ? value.get<std::string>()
                           : value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::string text_in(const Json& value, const std::string& name) {
  return text_of(member(value, name));
}

std::string variable_name(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return c == '.' || !conversation::is_name({&c, 1}); }, '_');
  text.erase(0, text.find_first_not_of("_-0123456789"));
  return text.empty() || text == "id" || text == "uuid" || text == "base" ? "the_" + text : text;
}

std::string json_query(const std::string& pointer) {
  std::string path = "$";
  for (const std::string_view name : traffic::segments_of(pointer)) {
    if (name.empty()) continue;
    if (name.find_first_not_of("0123456789") == name.npos) path += fmt::format("[{}]", name);
    else if (conversation::is_name(name) && name.find_first_of(".-") == name.npos && name[0] > '9')
      path += fmt::format(".{}", name);
    else path += fmt::format("['{}']", name);
  }
  return "jsonpath " + Json(path).dump();
}

}  // namespace seedbed::cli::drafts
