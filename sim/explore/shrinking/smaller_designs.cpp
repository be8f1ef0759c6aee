#include "sim/explore/shrinking/smaller_designs.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/explore/shrinking/reproduction.h"
#include "sim/scenario/yaml/yaml_line.h"
#include "sim/world/placement.h"

namespace seedbed::shrinking {

using detail::PlacedComponent;

static YamlNode without_component_key(YamlNode root, std::string_view key) {
  YamlNode* const components = root.find("components");
  if (components == nullptr) return root;
  for (YamlNode& entry : components->children)
    std::erase_if(entry.children, [&](const YamlNode& child) { return child.key == key; });
  std::erase_if(components->children, [](const YamlNode& entry) { return entry.children.empty(); });
  return components->children.empty() ? without(std::move(root), "components") : root;
}

std::vector<YamlNode> with_ideal_services(const YamlNode& root, const Scenario& scenario) {
  const auto is_replicated = [](const PlacedComponent& c) {
    return c.replication != nullptr && c.kind->group_form == nullptr;
  };
  if (!scenario.placement || std::ranges::none_of(scenario.placement->components, is_replicated))
    return {};
  const YamlNode ideal = without_component_key(without(root, "replication"), "replication");
  return {ideal, with(ideal, "fault_points", "{ chance: 10%, active: 100% }")};
}

std::vector<YamlNode> with_fewer_instances(const YamlNode& root, const Scenario& scenario,
                                           const detail::ComponentInfo& kind) {
  const auto present =
      std::ranges::count(scenario.placement->components, &kind, &PlacedComponent::kind);
  const YamlNode* const listed = root.find("components");
  const YamlNode components = listed != nullptr ? *listed : YamlNode{};
  const YamlNode* const entry = components.find(kind.name);
  std::vector<YamlNode> trees;
  for (std::ptrdiff_t count = 0; count < present; count += count < 4 ? 1 : count) {
    const YamlNode fewer = with(entry ? *entry : YamlNode{}, "count", fmt::format("{}", count));
    trees.push_back(with(root, "components", to_line(with(components, kind.name, to_line(fewer)))));
  }
  return trees;
}

std::vector<YamlNode> with_fewer_machines(const YamlNode& root, const Scenario& scenario) {
  const YamlNode unplaced = without_component_key(without_component_key(root, "on"), "replicas");
  return with_each_count(unplaced, "nodes", std::max(scenario.protocol->min_nodes, 1U),
                         scenario.placement->machines);
}

}  // namespace seedbed::shrinking
