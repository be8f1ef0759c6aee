#include "sim/scenario/keys/compose_key.h"

#include <algorithm>
#include <filesystem>

#include "sim/scenario/compose/translation.h"
#include "sim/scenario/keys/who.h"

namespace seedbed::detail {

namespace {

void place_at(YamlNode& node, Place place) {
  node.place = node.key_place = place;
  for (YamlNode& child : node.children) place_at(child, place);
}

/// The catalogue's servers are no containers, and have their own health checks and signals.
void override_service(YamlNode& service, const YamlNode& group) {
  constexpr std::string_view kKeptByLike[] = {"name",    "count",      "command",
                                              "env",     "depends_on", "restart",
                                              "aliases", "hostname",   "stop_grace_period"};
  std::erase_if(service.children, [&](const YamlNode& child) {
    if (group.find("like") != nullptr) return std::ranges::count(kKeptByLike, child.key) == 0;
    return group.find("image") != nullptr && child.key == "pull";
  });
  for (const YamlNode& child : group.children) {
    YamlNode* const old = service.find(child.key);
    if (child.key != "env" || old == nullptr) {
      compose::put(service, child.key, child);
      continue;
    }
    for (YamlNode variable : child.children) {
      const std::size_t equals = variable.text.find('=');
      if (child.is_list() && equals != std::string::npos) {
        variable.key = variable.text.substr(0, equals);
        variable.text.erase(0, equals + 1);
      }
      compose::put(*old, variable.key, variable);
    }
    if (!child.is_list() && !child.is_map()) *old = child;  // The reader reports it.
  }
}

}  // namespace

compose::Project read_compose_project(const std::string& file) {
  return compose::read_project(
      file, [](std::string_view name) { return is_taken(name, find_protocol("servers")); });
}

bool expand_compose_key(YamlNode& root, ReadContext& context) {
  const YamlNode* const key = root.is_map() ? root.find("compose") : nullptr;
  const YamlNode* const own = root.is_map() ? root.find("groups") : nullptr;
  if (key == nullptr || !key->is_scalar() || (own != nullptr && !own->is_list())) return true;
  if (context.protocol != "servers") {
    context.errors.add(key->key_place, "compose", "requires `protocol: servers`");
    return false;
  }
  compose::Project project =
      read_compose_project((std::filesystem::path(context.project) / key->text).lexically_normal());
  for (const ScenarioError& e : project.errors) {
    context.errors.add_elsewhere(e.file, e.line, e.column, e.path, e.message);
  }
  if (!project.errors.empty()) return false;
  for (const std::string& file : project.files) context.data_files.push_back(file);
  place_at(project.groups, key->place);
  std::vector<YamlNode>& services = project.groups.children;
  const std::size_t count = services.size();
  for (const YamlNode& group : own != nullptr ? own->children : std::vector<YamlNode>{}) {
    const YamlNode* const name = group.is_map() ? group.find("name") : nullptr;
    const auto is_named = [&](YamlNode& s) { return name && s.find("name")->text == name->text; };
    const auto end = services.begin() + static_cast<std::ptrdiff_t>(count);
    const auto service = std::find_if(services.begin(), end, is_named);
    if (service != end) override_service(*service, group);
    else services.push_back(group);
  }
  compose::put(root, "groups", std::move(project.groups));
  return true;
}

}  // namespace seedbed::detail
