#include "sim/scenario/keys/swarm_names.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/keys/chaos_form.h"
#include "sim/scenario/keys/formula_text.h"
#include "sim/scenario/keys/message_resolver.h"

namespace seedbed {

namespace {

/// The shapes that a value may have, none of which is of the kind kEither.
using Alternatives = std::vector<const Shape*>;

void add_alternatives(const Shape& shape, Alternatives& out) {
  if (shape.kind != Shape::Kind::kEither) return out.push_back(&shape);
  for (const Shape& part : shape.parts) add_alternatives(part, out);
}

/// Checks key paths, and the keys and words in their values, against the shape of a scenario.
class PathChecker {
 public:
  explicit PathChecker(const Protocol& protocol) : protocol_(protocol) {}

  void check(const Cursor& at, std::string path, const YamlNode* value) {
    std::erase(path, ']');
    std::ranges::replace(path, '[', '.');
    const std::string top = path.substr(0, path.find('.'));
    auto [known, is_new] = shapes_.try_emplace(top);
    if (is_new) known->second = scenario_shape_for(protocol_, top);
    Alternatives shapes = {&known->second};
    for (std::size_t begin = 0; begin <= path.size();) {
      const std::size_t end = std::min(path.find('.', begin), path.size());
      shapes = descend(at, shapes, path.substr(begin, end - begin));
      begin = end + 1;
    }
    if (value != nullptr) check_value(at, shapes, *value);
  }

 private:
  /// Returns no shapes after an error, or where any key is allowed.
  static Alternatives descend(const Cursor& at, const Alternatives& shapes,
                              const std::string& key) {
    const bool is_index = !key.empty() && key.find_first_not_of("0123456789") == key.npos;
    Alternatives below;
    std::vector<std::string_view> keys;
    for (const Shape* shape : shapes) {
      if (shape->open || shape->kind == Shape::Kind::kAny) return {};
      if (is_index && shape->kind == Shape::Kind::kList) add_alternatives(shape->parts[0], below);
      for (const FieldShape& field : shape->fields) {
        keys.push_back(field.name);
        if (field.name == key) add_alternatives(field.shape, below);
      }
    }
    if (!below.empty() || shapes.empty()) return below;
    at.error("unknown key " + in_quotes(key) + suggestion(key, keys));
    return {};
  }

  static void check_value(const Cursor& at, const Alternatives& shapes, const YamlNode& value) {
    for (std::size_t i = 0; i < value.children.size(); ++i) {
      const YamlNode& child = value.children[i];
      const std::string key = value.is_map() ? child.key : std::to_string(i);
      check_value(at, descend(at, shapes, key), child);
    }
    if (!value.is_scalar() || shapes.empty()) return;
    std::vector<std::string_view> words;
    for (const Shape* shape : shapes) {
      if (shape->kind != Shape::Kind::kChoice && shape->kind != Shape::Kind::kNull) return;
      for (const Shape::Option& option : shape->options) words.push_back(option.name);
    }
    if (std::ranges::count(words, value.text) > 0) return;
    at.error("unknown value " + in_quotes(value.text) + suggestion(value.text, words));
  }

  const Protocol& protocol_;
  std::map<std::string, Shape> shapes_;  // By top-level key.
};

bool has_join(const YamlNode& node) {
  return node.key == faults::kJoin.name || std::ranges::any_of(node.children, has_join);
}

/// Whether an item can change which groups and regions exist.
bool renames_nodes(const SwarmItem& item) {
  return std::ranges::any_of(item.set, [](const auto& setting) {
    const std::string& path = setting.first;
    return path == "network" || path == "workload" || path.starts_with("groups") ||
           path.starts_with("components") || path.starts_with("network.topology") ||
           path.starts_with("workload.services");
  });
}

void check_item_faults(const Cursor& at, const Draft& draft, MessageResolver& resolver) {
  constexpr std::uint32_t kAnySize = 1'000;
  Who who = who_of(draft);
  who.nodes = std::max(who.nodes, kAnySize);
  who.clients = std::max(who.clients, kAnySize);
  who.certain = !has_join(at.node()) && std::ranges::none_of(draft.scenario.swarm, renames_nodes);
  ChaosPlan plan;
  ChaosForm{who}.read(at, plan);
  if (!at.errors().clean(at.path())) return;
  resolver.resolve(at, plan);
  std::optional<PropertyWords> words;
  for (std::size_t i = 0; i < plan.size(); ++i) {
    const Cursor entry = at.item(i);
    for (const std::string_view key : {"after", "ends_after"}) {
      if (entry.node().find(key) == nullptr) continue;
      if (!words)
        words = words_of_properties(*draft.scenario.protocol, draft.scenario.groups,
                                    draft.scenario.placement.get());
      const Cursor condition = entry.nearest(key);
      auto parsed = parse_formula(condition.node().text, *words);
      if (parsed.value) {
        resolver.resolve(condition, *parsed.value, plan[i].is_generated);
      } else {
        condition.error(std::move(parsed.error));
      }
    }
  }
}

}  // namespace

void check_swarm_names(const Cursor& root, const Draft& draft) {
  const Scenario& scenario = draft.scenario;
  PathChecker paths(*scenario.protocol);
  MessageResolver resolver(scenario);
  for (std::size_t i = 0; i < scenario.swarm.size(); ++i) {
    const Cursor item = root.nearest("swarm").item(i);
    const std::vector<std::string>& without = scenario.swarm[i].without;
    for (std::size_t k = 0; k < without.size(); ++k) {
      // SwarmForm has checked the names that are not paths.
      if (!without[k].contains('.')) continue;
      paths.check(item.nearest("without").item(k), without[k], nullptr);
    }
    if (const YamlNode* settings = item.node().find("set")) {
      for (const YamlNode& setting : settings->children) {
        paths.check(item.child(*settings).child(setting), setting.key, &setting);
      }
    }
    if (const YamlNode* faults = item.node().find("chaos")) {
      check_item_faults(item.child(*faults), draft, resolver);
    }
  }
}

}  // namespace seedbed
