#include "tools/cli/drafts/recorded_values.h"

#include <fmt/format.h>

#include "sim/base/ascii.h"
#include "sim/programs/servers/conversation/forms.h"
#include "sim/programs/servers/conversation/text.h"
#include "tools/cli/drafts/recorded_secrets.h"

namespace seedbed::cli::drafts {

namespace {

/// The first query for a value is the best.
class SuppliedValues {
 public:
  explicit SuppliedValues(bool is_of_write) : is_of_write_(is_of_write) {}

  /// It visits the outer fields first.
  void add_json(const Json& document) {
    std::vector<std::pair<const Json*, std::string>> nodes = {{&document, ""}};
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      const auto [node, pointer] = nodes[i];
      if (node->is_primitive() || pointer.size() > kLongestPointer) continue;
      for (const auto& [key, child] : node->items())
        nodes.emplace_back(&child, pointer + "/" + key);
    }
    for (const auto& [node, pointer] : nodes) {
      if (node->is_structured()) continue;
      const std::string key = in_lower_case(pointer), value = text_of(*node);
      const bool is_key = key.ends_with("id") || key.ends_with("number") || key.ends_with("slug");
      if (is_wanted(value, is_key)) queries.emplace(value, json_query(pointer));
    }
    for (const auto& [node, pointer] : nodes) {
      const std::string value = node->is_string() ? last_segment(text_of(*node)) : "";
      if (is_wanted(value, true))
        queries.emplace(value, json_query(pointer) + R"re( regex "([^/]+)$")re");
    }
  }

  void add_page(const std::string& page) {
    for (const auto& [tag, field] : {std::pair{"input", "value"}, {"meta", "content"}}) {
      for (auto& attributes : tags_in(page, tag)) {
        const std::string &name = attributes["name"], lower = in_lower_case(name);
        const bool is_token = tag[0] == 'i' ? in_lower_case(attributes["type"]) == "hidden"
                                            : lower.contains("csrf") || lower.contains("token");
        if (is_token && !name.empty() && is_wanted(attributes[field], false))
          queries.emplace(attributes[field],
                          fmt::format("xpath \"string(//{}[@name='{}']/@{})\"", tag, name, field));
      }
    }
  }

  void add_header(const std::string& name, const std::string& text) {
    const auto add = [&](const std::string& value, const std::string& query) {
      if (is_wanted(value, name == "location")) queries.emplace(value, query);
    };
    if (name == "location") {
      add(last_segment(text.substr(0, text.size() - (text.ends_with('/') ? 1 : 0))),
          R"re(header "Location" regex "([^/]+)/?$")re");
    } else if (name == "set-cookie") {
      const std::string pair = text.substr(0, text.find(';')),
                        value = pair.substr(pair.find('=') + 1),
                        query = fmt::format("cookie \"{}\"", pair.substr(0, pair.find('=')));
      add(value, query), add(conversation::form_decoded(value), query + " urlDecode");
    } else if (name.starts_with("x-")) {
      add(text, fmt::format("header \"{}\"", name));
    }
  }

  std::map<std::string, std::string> queries;

 private:
  static constexpr std::size_t kShortest = 8, kLongestPointer = 300;

  static std::string last_segment(const std::string& url) {
    return url.contains('/') ? url.substr(url.rfind('/') + 1) : "";
  }
  bool is_wanted(const std::string& value, bool is_key) const {
    return (value.size() >= kShortest || (is_key && is_of_write_ && !value.empty())) &&
           !queries.contains(value);
  }

  bool is_of_write_;
};

}  // namespace

std::map<std::string, std::string> values_supplied_by(const Json& response, const std::string& body,
                                                      bool is_of_write) {
  SuppliedValues values(is_of_write);
  if (const Json json = parse_json(body); json.is_structured()) values.add_json(json);
  else values.add_page(body);
  for (const Json& header : member(response, "headers"))
    values.add_header(in_lower_case(text_in(header, "name")), text_in(header, "value"));
  return std::move(values.queries);
}

}  // namespace seedbed::cli::drafts
