#include "sim/programs/servers/compose/translation.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "sim/base/ascii.h"
#include "sim/base/text_encoding.h"
#include "sim/programs/servers/compose/outside_values.h"
#include "sim/scenario/keys/groups_form.h"
#include "sim/scenario/yaml/text_file.h"

namespace seedbed::compose {

std::optional<std::string> Translation::variable(const std::string& wanted) const {
  std::optional<std::string> value = shell_variable(wanted);
  if (!value) value = dot_env.value_of(wanted);
  if (value) outside_values().add_variable(wanted, *value);
  return !value && wanted == "COMPOSE_PROJECT_NAME" && !project_name.empty() ? project_name : value;
}

int Translation::add_source(const std::string& file) {
  sources.push_back(file);
  Errors& errors = project.document->errors;
  for (const ScenarioError& e : std::exchange(errors, Errors(sources)).take())
    errors.add_elsewhere(e.file, e.line, e.column, e.path, e.message);
  return 1 - static_cast<int>(sources.size());
}

void Translation::define_project_name(const YamlNode& root) {
  const YamlNode* const own = root.find("name");
  if (own == nullptr && !project_name.empty()) return;
  std::vector<std::string> found_again_later;
  const Lookup lookup = [&](const std::string& wanted) { return variable(wanted); };
  const std::string given = own != nullptr ? interpolate(own->text, lookup, found_again_later)
                                           : folder.filename().string();
  project_name.clear();
  for (const char c : in_lower_case(given)) {
    const bool is_separator = !project_name.empty() && (c == '-' || c == '_');
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || is_separator) project_name += c;
  }
}

void Translation::refuse(const Cursor& service, const Cursor& at, const std::string& key,
                         const std::string& reason) {
  const std::string& name = service.node().key;
  project.repairs.push_back({name, key, reason});
  at.error(key.empty()
               ? fmt::format("not supported: {}; list {} under `compose.without`", reason, name)
               : fmt::format("not supported: {}; set `compose.override.{}.{}` to null", reason,
                             name, key));
}

std::string Translation::host_path(const std::string& path) const {
  const bool is_in_home = path == "~" || path.starts_with("~/");
  const std::filesystem::path whole =
      folder / (is_in_home ? shell_variable("HOME").value_or("") + path.substr(1) : path);
  return (whole / "").lexically_normal().parent_path();
}

bool Translation::add_env_file(const std::string& path, bool is_raw, Variables& variables,
                               Errors& errors, const Variables& others) {
  if (std::error_code missing; !std::filesystem::is_regular_file(path, missing)) return false;
  project.files.push_back(path);
  try {
    const FileText read = read_text_file(path, kMostBytes);
    const DecodedText decoded = decode_text(read.text);
    if (read.text.size() > kMostBytes) throw SyntaxError("the file is larger than 16 MiB");
    if (!(read.error + decoded.error).empty()) throw SyntaxError(read.error + decoded.error);
    const Lookup lookup = [&](const std::string& name) {
      return variable(name) ? variable(name) : others.value_of(name);
    };
    const Variables before = variables;
    read_env_file(decoded.text, is_raw, lookup, variables, unset);
    const std::string file = std::filesystem::canonical(path);
    outside_values().files[file].is_passed_on |= &variables != &dot_env;
    for (const auto& [name, value] : variables.entries()) {
      if (before.value_of(name) != value) outside_values().add_definition(file, name, value);
    }
    warn_of_unset({0, 0}, path);
  } catch (const SyntaxError& error) {
    errors.add_elsewhere(path, error.line, std::min(error.line, 1), "", error.what());
  }
  return true;
}

std::string Translation::group_name(const std::string& service) const {
  std::string name = service;
  std::ranges::replace(name, '.', '-');
  const bool starts_with_letter =
      !name.empty() && (name[0] | 0x20) >= 'a' && (name[0] | 0x20) <= 'z';
  return !starts_with_letter || name == "clients" || is_taken(name, &protocol) ? "service-" + name
                                                                               : name;
}

servers::ServiceDraft& Translation::add_service(const Cursor& entry) {
  servers::ServiceDraft& draft = project.services.emplace_back();
  draft.given("", entry);
  draft.given("image", entry.nearest("image"));
  draft.service.name = group_name(entry.node().key);
  const std::string wrong = detail::kGroupNameForm.complaint(draft.service.name);
  if (!wrong.empty()) entry.key_error(wrong);
  return draft;
}

void Translation::warn(Place place, const std::string& message, const std::string& other_file) {
  if (!project.notes.insert(message).second) return;
  project.warnings.push_back(
      {other_file.empty() ? sources.at(static_cast<std::size_t>(-place.source)) : other_file,
       place.line, place.column, "", message});
}

void Translation::warn_of_unset(Place place, const std::string& other_file) {
  for (const std::string& name : std::exchange(unset, {})) {
    warn(place, fmt::format("The variable {} is not set, so it is empty.", name), other_file);
  }
}

// --- Reading

std::optional<Cursor> find(const Cursor& map, std::string_view key) {
  const YamlNode* const node = map.node().is_map() ? map.node().find(key) : nullptr;
  if (node == nullptr || node->kind == YamlNode::Kind::kNull) return std::nullopt;
  return map.child(*node);
}

std::string text_of(const Cursor& at) { return std::string(at.scalar("a string").value_or("")); }

std::string text_of(const Cursor& map, std::string_view key, std::string_view otherwise) {
  const std::optional<Cursor> at = find(map, key);
  return at ? text_of(*at) : std::string(otherwise);
}

bool flag_of(const Cursor& map, std::string_view key, bool otherwise) {
  const std::string text = in_lower_case(text_of(map, key, otherwise ? "true" : "false"));
  if (text == "true" || text == "yes" || text == "on" || text == "y") return true;
  if (text != "false" && text != "no" && text != "off" && text != "n") {
    map.nearest(key).error("expected true or false");
  }
  return false;
}

std::vector<Cursor> items_of(const Cursor& map, std::string_view key) {
  const std::optional<Cursor> at = find(map, key);
  if (at && at->node().is_scalar()) return {*at};
  std::vector<Cursor> items;
  if (!at || !at->expect_list("a list")) return items;
  items.reserve(at->node().children.size());
  for (std::size_t i = 0; i < at->node().children.size(); ++i) items.push_back(at->item(i));
  return items;
}

std::vector<Cursor> entries_of(const Cursor& map) {
  std::vector<Cursor> entries;
  if (map.node().kind == YamlNode::Kind::kNull || !map.expect_map("a map")) return entries;
  entries.reserve(map.node().children.size());
  for (const YamlNode& child : map.node().children) entries.push_back(map.child(child));
  return entries;
}

void allow_only(const Cursor& map, std::initializer_list<std::string_view> keys) {
  for (const Cursor& entry : entries_of(map)) {
    const std::string& key = entry.node().key;
    if (key.starts_with("x-") || std::ranges::count(keys, key) > 0) continue;
    entry.key_error("not supported; Seedbed reads only these keys here: " + listed(keys));
  }
}

std::optional<int> number_in(std::string_view text) {
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_whole = error == std::errc() && end == text.data() + text.size();
  return is_whole && number >= 0 ? std::optional(number) : std::nullopt;
}

Duration duration_of(const Cursor& at) {
  constexpr std::pair<std::string_view, std::int64_t> kUnits[] = {{"ns", 1},
                                                                  {"us", 1'000},
                                                                  {"ms", 1'000'000},
                                                                  {"s", 1'000'000'000},
                                                                  {"m", 60'000'000'000},
                                                                  {"h", 3'600'000'000'000}};
  constexpr std::int64_t kLongest = 1'000 * kUnits[5].second;
  const std::string text = text_of(at);
  std::int64_t total = 0;
  std::string_view rest = text == "0" ? std::string_view("0s") : text;
  do {
    const std::string_view number = rest.substr(0, rest.find_first_not_of("0123456789."));
    rest.remove_prefix(number.size());
    const auto* unit =
        std::ranges::find_if(kUnits, [&](auto u) { return rest.starts_with(u.first); });
    const bool is_valid = !number.empty() && std::ranges::count(number, '.') < 2;
    std::int64_t whole = 0, step = unit == std::end(kUnits) ? 0 : unit->second;
    for (std::size_t i = 0, point = number.find('.'); i < number.size() && whole <= kLongest; ++i) {
      if (i < point) whole = std::min(whole, kLongest / 5) * 10 + (number[i] - '0') * step;
      if (i > point) total += (number[i] - '0') * (step /= 10);
    }
    total += whole;
    if (!is_valid || unit == std::end(kUnits) || total > kLongest) {
      at.error("expected a duration of at most 1000h, such as 10s or 1m30s, got " +
               in_quotes(text));
      return 1_s;
    }
    rest.remove_prefix(unit->first.size());
  } while (!rest.empty());
  return 1_ms * ((total + 999'999) / 1'000'000);
}

}  // namespace seedbed::compose
