#include "tools/cli/drafts/recorded_secrets.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "sim/base/ascii.h"
#include "sim/programs/servers/conversation/markup.h"
#include "sim/programs/servers/conversation/script.h"

namespace seedbed::cli::drafts {

namespace {

bool is_one_variable(std::string_view value) {
  if (value.starts_with(kBare)) value.remove_prefix(kBare.size());
  return value.starts_with("{{") && value.find("}}") == value.size() - 2;
}

Fields literal_fields_of(const Entry& entry) {
  Fields fields = {{"the body", entry.raw_body}};
  for (const Fields* part : {&entry.headers, &entry.query, &entry.form})
    fields.insert(fields.end(), part->begin(), part->end());
  const nlohmann::json leaves = nlohmann::json(entry.json).flatten();
  for (const auto& [pointer, leaf] : leaves.items()) {
    if (!pointer.empty()) fields.emplace_back(pointer.substr(1), text_of(leaf));
  }
  std::erase_if(fields, [](const auto& field) {
    return field.second.empty() || is_one_variable(field.second) || field.first == "Content-Type";
  });
  return fields;
}

}  // namespace

std::vector<std::map<std::string, std::string>> tags_in(const std::string& page,
                                                        const std::string& name) {
  std::vector<std::map<std::string, std::string>> tags;
  if (!in_lower_case(page).contains("<" + name)) return tags;
  for (conversation::Element& element : conversation::elements_of(page, /*is_xml=*/false)) {
    if (element.name == name) tags.push_back(std::move(element.attributes));
  }
  return tags;
}

std::set<std::string> password_fields_in(const std::string& page) {
  std::set<std::string> names;
  for (auto& attributes : tags_in(page, "input")) {
    if (in_lower_case(attributes["type"]) == "password")
      names.insert({attributes["name"], attributes["id"]});
  }
  names.erase("");
  return names;
}

bool is_opaque(std::string_view value) {
  constexpr std::size_t kShortest = 12;
  const auto count = [&](int (*is_of_class)(int)) {
    return std::ranges::count_if(value, [&](char c) { return is_of_class(c & 0xff) != 0; });
  };
  // A time has up to two letters, and an address or a type has a separator.
  return value.size() >= kShortest && count(isdigit) >= 2 && count(isalpha) > 2 &&
         value.find_first_of(" ,:;@{") == value.npos && !value.starts_with('/');
}

std::string copied_values_of(const Draft& draft) {
  std::string note = "The draft copies these values of the recording. Check that none is secret:";
  std::set<std::string> listed;
  const auto list = [&](const char* indent, const std::string& text) {
    const std::string line = Json(text).dump(-1, ' ', false, Json::error_handler_t::replace);
    if (listed.insert(line).second)
      note += fmt::format("\n{}{:.200}", indent, line.substr(1, line.size() - 2));
  };
  for (const auto* stage : {&draft.setup, &draft.login, &draft.requests, &draft.verify}) {
    for (const Entry& entry : *stage) {
      list("    ", entry.method + " " + entry.target);
      for (const auto& [name, value] : literal_fields_of(entry))
        list("      ", fmt::format("{}: {}", name, value));
    }
  }
  return note;
}

}  // namespace seedbed::cli::drafts
