#include "tools/http/client/json_query.h"

#include <utf8cpp/utf8.h>

#include "sim/programs/servers/conversation/json_path.h"
#include "tools/http/client/matching.h"

namespace seedbed::http {

namespace {

using conversation::PathNode;
using Json = nlohmann::json;
using Nodes = std::vector<const Json*>;

/// A dot of I-Regexp (RFC 9485) matches neither kind of line end.
std::string as_pcre(const std::string& pattern) {
  std::string text;
  bool is_in_class = false;
  for (std::size_t i = 0; i < pattern.size(); ++i) {
    const char c = pattern[i];
    if (c == '[' || c == ']') is_in_class = c == '[';
    if (c == '\\') text += pattern.substr(i++, 2);
    else text += c == '.' && !is_in_class ? "[^\\n\\r]" : std::string(1, c);
  }
  return text;
}

class Evaluation {
 public:
  explicit Evaluation(const Json& root) : root_(root) {}

  Nodes nodes_of(const PathNode& query, const Json& current) {
    Nodes nodes = {query.kind == PathNode::Kind::kRoot ? &root_ : &current};
    for (const PathNode& segment : query.children) {
      for (const Json* parent : std::exchange(nodes, {})) add_segment(segment, *parent, nodes);
    }
    return nodes;
  }

 private:
  using enum PathNode::Kind;

  void spend(std::size_t nodes) {
    constexpr std::size_t kMostVisits = 20'000'000;
    if ((visits_ += nodes) > kMostVisits) throw Unevaluable("the path visits too many nodes");
  }

  void add_segment(const PathNode& segment, const Json& parent, Nodes& found) {
    if (spend(1); parent.is_primitive()) return;
    for (const PathNode& selector : segment.children) add_selected(selector, parent, found);
    if (segment.kind != kDescendants) return;
    for (const Json& child : parent) add_segment(segment, child, found);
  }

  void add_selected(const PathNode& selector, const Json& parent, Nodes& found) {
    spend(selector.kind <= kIndex ? 1 : parent.size());
    if (selector.kind == kName) {
      if (parent.contains(selector.text)) found.push_back(&parent[selector.text]);
    } else if (selector.kind <= kSlice) {
      if (parent.is_array()) add_items(selector, parent, found);
    } else {
      for (const Json& child : parent) {
        if (selector.kind == kWildcard || holds(selector.children[0], child))
          found.push_back(&child);
      }
    }
  }

  /// RFC 9535, section 2.3.4.2.2.
  static void add_items(const PathNode& selector, const Json& list, Nodes& found) {
    const auto& [start, end, given_step] = selector.numbers;
    const auto size = static_cast<std::int64_t>(list.size());
    const std::int64_t step = given_step.value_or(1), least = step < 0 ? -1 : 0;
    const auto from_front = [&](std::int64_t index) { return index < 0 ? index + size : index; };
    const auto add = [&](std::int64_t i) { found.push_back(&list[static_cast<std::size_t>(i)]); };
    if (selector.kind == kIndex) {
      if (const std::int64_t i = from_front(start.value()); i >= 0 && i < size) add(i);
      return;
    }
    const auto bound = [&](const std::optional<std::int64_t>& index, bool is_low) {
      return index    ? std::clamp(from_front(*index), least, size + least)
             : is_low ? least
                      : size + least;
    };
    const std::int64_t stop = bound(end, step < 0);
    for (std::int64_t i = bound(start, step > 0); step > 0 ? i < stop : step < 0 && i > stop;
         i += step)
      add(i);
  }

  bool holds(const PathNode& test, const Json& current) {
    const auto part_holds = [&](const PathNode& part) { return holds(part, current); };
    if (test.is_query()) return !nodes_of(test, current).empty();
    if (test.kind == kOr) return std::ranges::any_of(test.children, part_holds);
    if (test.kind == kAnd) return std::ranges::all_of(test.children, part_holds);
    if (test.kind == kNot) return !part_holds(test.children[0]);
    const std::optional<Json> left = value_of(test.children[0], current),
                              right = value_of(test.children[1], current);
    if (test.kind == kFunction) return left && right && matches(test.text, *left, *right);
    const bool is_equal = left.has_value() == right.has_value() && (!left || *left == *right);
    if (test.text == "==" || test.text == "!=") return is_equal == (test.text == "==");
    const bool is_ordered =
        left && right &&
        ((left->is_number() && right->is_number()) || (left->is_string() && right->is_string()));
    return (is_equal && test.text.ends_with('=')) ||
           (is_ordered && (test.text[0] == '<' ? *left < *right : *right < *left));
  }

  static bool matches(const std::string& function, const Json& text, const Json& pattern) try {
    if (!text.is_string() || !pattern.is_string()) return false;
    const std::string inner = as_pcre(pattern.get<std::string>());
    return first_match(function == "match" ? "\\A(?:" + inner + ")\\z" : inner,
                       text.get<std::string>())
        .has_value();
  } catch (const std::invalid_argument&) {
    return false;
  }

  std::optional<Json> value_of(const PathNode& node, const Json& current) {
    if (node.kind == kString) return Json(node.text);
    if (node.kind == kScalar) return Json::parse(node.text, nullptr, false);
    if (node.text == "length") {
      const std::optional<Json> value = value_of(node.children[0], current);
      if (!value || !value->is_string())
        return value && value->is_structured() ? std::optional(Json(value->size())) : std::nullopt;
      return Json(utf8::utf8to32(utf8::replace_invalid(value->get<std::string>())).size());
    }
    const Nodes nodes = nodes_of(node.is_query() ? node : node.children[0], current);
    if (node.text == "count") return Json(nodes.size());
    if (nodes.size() != 1) return std::nullopt;
    return spend(nodes[0]->size()), std::optional<Json>(std::in_place, *nodes[0]);
  }

  const Json& root_;
  std::size_t visits_ = 0;
};

}  // namespace

Selection select_nodes(const std::string& path, const Json& document) {
  const auto query = conversation::PathParser::parse(path, /*is_filled=*/true);
  if (!query) throw Unevaluable(path + " is no JSONPath");
  return {Evaluation(document).nodes_of(*query, document), query->is_singular()};
}

}  // namespace seedbed::http
